import type { Ask, AskedOffice, AskReply } from '../../base/api/asks'
import type { Translate } from '../../base/i18n'
import { shortened } from '../../base/format/text'

export const kinds = ['question', 'message', 'backup', 'log'] as const
export const states = ['failed', 'answered', 'arrived', 'queued'] as const

export const brief = (text: string) => shortened(text, 120).replace(/\s+/g, ' ')

export const stateText = (ask: Ask, state: AskedOffice['state'], t: Translate) =>
  t(state === 'answered' ? `asks.answered.${ask.kind}` : `asks.state.${state}`)

export const replyText = ({ outcome, text }: AskReply, t: Translate) =>
  outcome === 'said' ? text : t(`asks.outcome.${outcome}`)

/** "12 xã · 9 đã làm, 3 chờ lần nối tới" */
export function countsText(ask: Ask, t: Translate): string {
  const all = Object.values(ask.counts).reduce((sum, n) => sum + n, 0)
  const parts = states
    .filter((state) => state in ask.counts)
    .map((state) => `${ask.counts[state] ?? 0} ${stateText(ask, state, t)}`)
  return `${t('asks.communes', { n: all })} · ${parts.join(', ')}`
}
