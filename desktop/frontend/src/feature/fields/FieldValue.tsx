// A stored value as people read it. A missing value is shown as missing, never filled in.
import { Tooltip } from '@mantine/core'
import type { CodeList, Field, Rec, Schema, Value } from '../../base/api/types'
import { showDate } from '../../base/format/time'
import { showDecimal } from '../../base/format/number'
import { pick, useWords, type Language, type Translate } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { isTemporary, listOf, showMomentOf } from '../../base/schema/fields'
import { unitOf } from '../../base/schema/numbers'
import css from './fields.module.css'
import { batchTexts } from '../../office/registers/batch/texts'
import { periodOf, scoreSteps } from '../../office/scores/stored'
import { fieldsTexts } from './texts'

/** The label of a code; a code that the list doesn't know is shown as it is. */
export function codeText(list: CodeList | null, code: string, language: Language): string {
  const item = list?.items.find((known) => known.code === code)
  return item === undefined ? code : pick(item.label, language)
}

/** Plain text of a value, or null when it is missing. */
export function valueText(
  schema: Schema,
  field: Field,
  value: Value | undefined,
  language: Language,
  t: Translate<typeof fieldsTexts>,
): string | null {
  if (value === null || value === undefined || value === '') return null
  if (isPacked(schema, field, value)) return t('record.packed')
  if (
    typeof value === 'number' &&
    ownerOf(schema, field)?.id === scoreSteps.register &&
    field.name === scoreSteps.period
  )
    return periodOf(value).split('-').reverse().join('/')
  const register = schema.collections.find(({ id }) => id === value)
  if (register !== undefined && ownerOf(schema, field)?.kept_by !== undefined) return pick(register.label, language)
  const list = listOf(schema, field)
  if (Array.isArray(value))
    return value.length === 0 ? null : value.map((v) => procedureText(codeText(list, v, language), language)).join('; ')
  if (typeof value === 'boolean') return value ? t('record.yes') : t('record.no')
  if (typeof value === 'number')
    return isYear(schema, field) ? String(value) : `${showDecimal(value, language)} ${unitOf(field)}`.trim()
  if (field.type === 'date') return showDate(value)
  if (field.type === 'datetime') return showMomentOf(field, value)
  return field.label_of ? procedureText(value, language) : codeText(list, value, language)
}

const ownerOf = ({ collections }: Schema, field: Field) => collections.find(({ fields }) => fields.includes(field))

/** Base64, JSON, a report's cells, or a path of ids. An id that stands alone may be all that tells two rows apart. */
const packed = /^(?:[\w+/=]{80,}|[[{]\s*["[{].*[\]}]|\S*\|[A-Z]+\d+=\S*|\w+(?:\/[0-9a-f]{16,})+)$/s

/** The program keeps files, tables and ids in some registers of its own. What people type is never taken for them. */
export function isPacked(schema: Schema, field: Field, value: Value | undefined): boolean {
  const first = Array.isArray(value) ? value[0] : value
  return typeof first === 'string' && packed.test(first) && ownerOf(schema, field)?.kept_by !== undefined
}

/** A record's value for a column. Where only the year of a date is known, that stands for the date. */
export function valueOrYear({ values }: Rec, { name, year }: Field): Value | undefined {
  const alone = values[year ?? '']
  return values[name] ?? (typeof alone === 'number' ? String(alone) : undefined)
}

function isYear(schema: Schema, { name, form }: Field): boolean {
  if (form === 'year') return true
  return schema.collections.some(({ fields }) => fields.some(({ year }) => year === name))
}

/** A procedure's code stands on papers too. A word of the program, or a place in a short list, tells people nothing. */
function isOfficialCode(value: Value | undefined): value is string {
  return typeof value === 'string' && /\d{3}/.test(value)
}

function hasLeft(list: CodeList | null, value: Value | undefined): boolean {
  return list?.records === 'officers' && list.items.some(({ code, ended }) => code === value && ended === true)
}

type Props = { schema: Schema; field: Field; value: Value | undefined }

export function FieldValue({ schema, field, value }: Props) {
  const { t, language } = useWords(fieldsTexts, batchTexts)
  const text = valueText(schema, field, value, language, t)
  if (text === null) return <span className={css.missing}>{t('record.missing')}</span>
  return (
    <>
      <span className={field.type === 'multiline' ? css.multiline : undefined}>{text}</span>
      {field.type === 'code' &&
        listOf(schema, field)?.records === undefined &&
        isOfficialCode(value) &&
        text !== value && <span className={css.code}>{value}</span>}
      {hasLeft(listOf(schema, field), value) && ` (${t('batch.hasLeft')})`}
      {isTemporary(field, value) && <TemporaryMark />}
    </>
  )
}

function TemporaryMark() {
  const { t } = useWords(fieldsTexts)
  return (
    <Tooltip label={t('record.temporaryHint')}>
      <span className={css.temporary} tabIndex={0}>
        {t('record.temporary')}
      </span>
    </Tooltip>
  )
}
