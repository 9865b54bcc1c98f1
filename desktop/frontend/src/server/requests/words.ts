import type { Translate } from '../../base/i18n'
import { shortened } from '../../base/format/text'
import type { Ask, AskedOffice, AskReply } from './calls'
import type { asksTexts } from './texts'

export const kinds = ['question', 'message', 'backup', 'log', 'doctor', 'verify', 'files'] as const
export const states = ['failed', 'answered', 'arrived', 'queued'] as const

/** Whether people reply to a kind of request. Machines answer the others by themselves. */
export const isForPeople = (kind: Ask['kind']) => kind === 'question' || kind === 'message'

export const brief = (text: string) => shortened(text, 120).replace(/\s+/g, ' ')

const stateText = (ask: Ask, state: AskedOffice['state'], t: Translate<typeof asksTexts>) =>
  t(state === 'answered' ? `asks.answered.${ask.kind}` : `asks.state.${state}`)

/** A check that has found a problem isn't merely done. */
export const officeText = (ask: Ask, { state, troubled }: AskedOffice, t: Translate<typeof asksTexts>) =>
  troubled === true ? t('asks.state.troubled') : stateText(ask, state, t)

export function replyText({ outcome, text, report }: AskReply, t: Translate<typeof asksTexts>): string {
  if (outcome === 'said') return text
  const problems = (report?.findings.filter(({ result }) => result !== 'ok').length ?? 0) + (report?.omitted ?? 0)
  return problems > 0 ? t('asks.problems', { n: problems }) : t(`asks.outcome.${outcome}`)
}

/** "12 xã · 9 đã làm, 3 chờ lần nối tới" */
export function countsText(ask: Ask, t: Translate<typeof asksTexts>): string {
  const all = Object.values(ask.counts).reduce((sum, n) => sum + n, 0)
  const parts = states
    .filter((state) => state in ask.counts)
    .map((state) => `${ask.counts[state] ?? 0} ${stateText(ask, state, t)}`)
  const troubled = ask.troubled === undefined ? '' : ` · ${ask.troubled} ${t('asks.state.troubled')}`
  return `${t('asks.communes', { n: all })} · ${parts.join(', ')}${troubled}`
}
