import { dotted } from '../../../base/format/text'
import { showDay, showMoment } from '../../../base/format/time'
import type { Translate } from '../../../base/i18n'
import type { Delivery, Message } from './calls'
import type { relayTexts } from './texts'

export const titleOf = ({ kind, title }: Message, t: Translate<typeof relayTexts>) =>
  kind === 'calendar' ? t('relay.calendar', { year: title }) : title

export const factsOf = (
  { kind, sent_ms: sent, due_ms: due, reminded_ms: reminded }: Message,
  t: Translate<typeof relayTexts>,
) =>
  dotted(
    t(`relay.kind.${kind}`),
    t('relay.sent', { day: showDay(sent) }),
    due !== undefined && t('relay.due', { at: showMoment(due) }),
    reminded !== undefined && t('relay.reminded', { at: showMoment(reminded) }),
  )

/** What a row shows of `factsOf`. */
export const kindAndDue = ({ kind, due_ms: due }: Message, t: Translate<typeof relayTexts>) =>
  dotted(t(`relay.kind.${kind}`), due !== undefined && t('relay.dueShort', { day: showDay(due) }))

export function stateOf({ state, withdrawn }: Message | Delivery, t: Translate<typeof relayTexts>): string {
  const text = t(`relay.state.${state}`)
  return withdrawn ? t('relay.withdrawal', { state: text }) : text
}

/** The counts are left out while they are about an earlier edition. */
export const countsOf = ({ state, arrived, communes }: Message | Delivery, t: Translate<typeof relayTexts>) =>
  state === 'passed' ? t('relay.have', { n: arrived, of: communes }) : ''

export const changeOf = ({ withdrawn, amended }: Message, t: Translate<typeof relayTexts>) =>
  withdrawn ? t('relay.withdrawn') : amended ? t('relay.amended') : ''
