// What an operation says, as text.
import type { Collection, Said, Schema, TakenStep } from '../api/types'
import { valueText } from '../fields/FieldValue'
import { pick, type Language, type Translate } from '../i18n'
import { findField } from '../schema/fields'

/** Null for a value that is missing, and of a field that the pack doesn't know. */
export function saidText(
  schema: Schema,
  collection: Collection,
  said: Said,
  language: Language,
  t: Translate,
): string | null {
  if (said.what === 'erased' || said.what === 'unread') return t(`history.${said.what}`)
  const field = said.field === undefined ? undefined : findField(collection, said.field)
  return field === undefined ? null : valueText(schema, field, said.value, language, t)
}

/** A step in one sentence, with whom it gave the record to and why it was taken, or taken back. */
export function stepSentence({ label, to, note, back }: TakenStep, t: Translate, language: Language): string {
  const step = pick(label, language)
  const what = back === true ? t('takeBack.title', { step }) : to === undefined ? step : t('dossier.givenTo', { to })
  return note === undefined ? what : `${what}: ${note}`
}
