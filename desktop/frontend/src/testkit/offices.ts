// An office as its province sees it, for tests.
import type { Office } from '../base/api/types'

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
    ...rest,
  }
}
