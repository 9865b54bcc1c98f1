// What an operation says, as text.
import type { Collection, Field, Said, Schema, TakenStep, Value } from '../../base/api/types'
import { valueText } from '../fields/FieldValue'
import { pick, type Language, type Translate } from '../../base/i18n'
import { outgoing } from '../../office/documents/outgoing/proposals'
import { findField } from '../../base/schema/fields'
import type { fieldsTexts } from '../fields/texts'
import type { outgoingTexts } from '../../office/documents/outgoing/texts'
import type { recordTexts } from './texts'

/** Null for a value that is missing, and of a field that the pack doesn't know. */
export function saidText(
  schema: Schema,
  collection: Collection,
  said: Said,
  language: Language,
  t: Translate<typeof fieldsTexts | typeof recordTexts | typeof outgoingTexts>,
): string | null {
  if (said.what === 'erased' || said.what === 'unread') return t(`history.${said.what}`)
  const field = said.field === undefined ? undefined : findField(collection, said.field)
  return field === undefined ? null : fieldText(schema, collection, field, said.value, language, t)
}

/** Like valueText, but without the id of a document's template, which means nothing to a reader. */
export function fieldText(
  schema: Schema,
  collection: Collection,
  field: Field,
  value: Value | undefined,
  language: Language,
  t: Translate<typeof fieldsTexts | typeof recordTexts | typeof outgoingTexts>,
): string | null {
  if (collection.id === outgoing && field.name === 'Mau')
    return t(typeof value === 'string' ? 'outgoing.ownTemplate' : 'outgoing.byKind')
  return valueText(schema, field, value, language, t)
}

/** A step in one sentence, with whom it gave the record to and why it was taken, or taken back. */
export function stepSentence(step: TakenStep, t: Translate<typeof recordTexts>, language: Language): string {
  const { label, to, note, back, handover, from } = step
  const given = handover === undefined ? t('dossier.givenTo', { to }) : t(`batch.step.${handover}`, { to, from })
  const named = step.edit === true && step.move !== 'assign' // Its name says more than who got the work.
  const taken = to === undefined ? pick(label, language) : named ? `${pick(label, language)} (${to})` : given
  const what = back === true ? takeBackTitle(step, t, language) : taken
  return note === undefined ? what : `${what}: ${note}`
}

/** A change of status without a move has no name to quote. */
export function takeBackTitle(
  { move, label }: TakenStep,
  t: Translate<typeof recordTexts>,
  language: Language,
): string {
  return move === '' ? t('takeBack.status') : t('takeBack.title', { step: pick(label, language) })
}

/** Whether a save holds the text that the program has read from the record's files. */
export const readsFiles = (wrote: Said[]) =>
  wrote.some(({ field = '' }) => ['TepChinh', 'TepDaDoc', 'ChoDoc'].includes(field))
