// A rule in words, by the fields of its kind.
import type { Field, Schema } from '../../base/api/types'
import { valueText } from '../../feature/fields/FieldValue'
import { showDate } from '../../base/format/time'
import { pick, type Language, type Translate } from '../../base/i18n'
import { isDayKind } from '../../base/schema/fields'
import type { Rule, RuleKind } from './calls'
import { kindName } from './kinds'
import type { fieldsTexts } from '../../feature/fields/texts'
import type { recordTexts } from '../../feature/record/texts'
import type { rulesFirstTexts } from './texts.first'

export function describe(
  schema: Schema,
  kind: RuleKind,
  rule: Pick<Rule, 'values'>,
  language: Language,
  t: Translate<typeof fieldsTexts | typeof recordTexts | typeof rulesFirstTexts>,
) {
  const collection = schema.collections.find(({ id }) => id === kind.id)
  const said = (collection?.fields ?? [])
    .filter(({ name, type }) => kind.fields.includes(name) && type !== 'multiline')
    .map((field) => ({ field, text: valueText(schema, field, rule.values[field.name], language, t) }))
    .filter(({ text }) => text !== null)
  // A term is named for the register and the sector that it is about.
  const naming = kind.id === 'terms' ? ['So', 'LinhVuc'] : kind.id === 'office_hours' ? [] : [collection?.title]
  const title = said.filter(({ field }) => naming.includes(field.name))
  const unit = ({ form }: Field) => (form === 'hours' ? ` ${t('rules.workingHours')}` : '')
  const facts = said
    .filter((one) => !title.includes(one))
    .map(({ field, text }) =>
      isDayKind(kind, field)
        ? t(rule.values[field.name] === true ? 'record.dayKind.worked' : 'record.dayKind.off')
        : `${pick(field.label, language)}: ${text ?? ''}${unit(field)}`,
    )
  return { title: title.map(({ text }) => text).join(' · ') || kindName(kind.id, t), facts: facts.join(' · ') }
}

/** A term's input shows its unit. */
export const withUnit = (field: Field, t: Translate<typeof rulesFirstTexts>): Field =>
  field.form === 'hours' ? { ...field, unit: t('rules.workingHours') } : field

export function standing(
  kind: RuleKind,
  { from, until }: Rule,
  today: string,
): 'withdrawn' | 'coming' | 'over' | 'holds' {
  if (until !== '' && until < from) return 'withdrawn'
  if (today < from) return 'coming'
  const last = kind.one_day ? from : until
  return last !== '' && last < today ? 'over' : 'holds'
}

export function days(kind: RuleKind, { from, until }: Rule, t: Translate<typeof rulesFirstTexts>): string {
  if (kind.one_day) return showDate(from)
  return until < from ? t('rules.since', { day: showDate(from) }) : `${showDate(from)} – ${showDate(until)}`
}
