// A save that corrects a date or a payment, or books a refund, told in one sentence.
import type { CollectionProps, Said, Saved } from '../../base/api/types'
import { showCount } from '../../base/format/number'
import { lowerFirst } from '../../base/format/text'
import { pick, type Language, type Translate } from '../../base/i18n'
import { findField } from '../../base/schema/fields'
import { saidText } from './said'
import type { fieldsTexts } from '../fields/texts'
import type { dossierTexts } from '../../office/dossiers/dossier/texts'
import type { outgoingTexts } from '../../office/documents/outgoing/texts'
import type { recordTexts } from './texts'

type Context = CollectionProps & {
  t: Translate<typeof fieldsTexts | typeof recordTexts | typeof dossierTexts | typeof outgoingTexts>
  language: Language
}

/** Null for any other save. */
export function correctionSentence(context: Context, save: Saved): string | null {
  const { schema, collection, t, language } = context
  if (save.booking !== undefined) return [bookingText(context, save.booking), save.reason].filter(Boolean).join(': ')
  const text = (said?: Said) => (said && saidText(schema, collection, said, language, t)) ?? t('conflict.emptyValue')
  const changes = save.wrote.flatMap((wrote) => {
    const field = findField(collection, wrote.field ?? '')
    if (field === undefined || save.corrects?.includes(field.name) !== true) return []
    const what = lowerFirst(pick(field.label, language))
    return t('dossier.story.fromTo', { what, from: text(wrote.replaced[0]), to: text(wrote) })
  })
  if (changes.length === 0 || save.redates === true) return null
  return `${t('correction.sentence', { what: changes.join(', ') })}: ${save.reason ?? t('correction.noReason')}`
}

function bookingText({ t, language }: Context, { refund, cancels, choice }: NonNullable<Saved['booking']>): string {
  const amount = showCount(Math.abs(refund), language)
  if (cancels === true) return t('refund.cancelled', { amount })
  if (refund === 0) return t(choice === true ? 'refund.chosen' : 'refund.confirmed')
  const booked = t(refund > 0 ? 'refund.given' : 'refund.retaken', { amount })
  return choice === true ? `${t('refund.chosen')}. ${booked}` : booked
}
