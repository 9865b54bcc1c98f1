// An office as its province sees it, for tests.
import type { Office } from '../base/api/types'

type Item = NonNullable<Office['attention']>[number]

/** An item of a commune's list, which is advice unless `rest` says otherwise. */
export function attentionItem(kind: string, words: string, rest: Partial<Item> = {}): Item {
  const [text, advice] = [
    { vi: words, en: words },
    { vi: 'Hãy gọi.', en: 'Call.' },
  ]
  return { id: kind, kind, gravity: 'advisory', rank: 99, topic: 'office', step: 'call', text, advice, ...rest }
}

const itemOfNeed = (need: Office['needs'][number]) =>
  attentionItem(need.kind, '', {
    id: need.kind + need.device,
    gravity: 'failed',
    topic: 'machine',
    rank: need.rank ?? 0,
    need,
  })

export function office(name: string, rest: Partial<Office> = {}): Office {
  return {
    code: name,
    name,
    state: 'well',
    well: ['well', 'due'].includes(rest.state ?? 'well') && (rest.needs ?? []).length === 0,
    since_ms: Date.UTC(2026, 11, 20),
    connected: false,
    last_ms: null,
    expected: { days: 31, from: 7, to: 17, silent_hours: 72, phone: '', note: '' },
    set: false,
    unsent: 0,
    oldest_ms: null,
    full: 40,
    backup_ms: null,
    conflicts: 0,
    version: 'v1.2.0',
    machines: 1,
    needs: [],
    site: { region: 0, feeder: '', line: '' },
    ...(rest.needs && { attention: rest.needs.map(itemOfNeed) }),
    ...rest,
  }
}
