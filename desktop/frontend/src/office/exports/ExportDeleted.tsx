import { useApi } from '../../base/api/queries'
import type { CollectionProps, Field, Rec, Value } from '../../base/api/types'
import { valueText } from '../../feature/fields/FieldValue'
import { useWords } from '../../base/i18n'
import { findField } from '../../base/schema/fields'
import { ExportTable } from './Export'
import { gather } from './gather'
import css from '../imports/sheets.module.css'
import { fieldsTexts } from '../../feature/fields/texts'
import { listTexts } from '../../feature/list/texts'
import { exportsTexts } from './texts'

/** A register's deleted records, with who deleted each and when. */
export function ExportDeleted({ schema, collection }: CollectionProps) {
  const { t, label, language } = useWords(fieldsTexts, listTexts, exportsTexts)
  const api = useApi()
  const fields = collection.columns.flatMap((name) => findField(collection, name) ?? [])
  const cell = (field: Field, value: Value | undefined) => {
    if (field.type === 'datetime' && typeof value === 'string') return Date.parse(value)
    return typeof value === 'number' ? value : valueText(schema, field, value, language, t)
  }
  const read = () => gather<Rec, string>((cursor) => api.deleted(collection.id, cursor))
  const table = (items: Rec[]) => {
    const own = fields.map((field) => ({ heading: label(field.label), moment: field.type === 'datetime' }))
    return {
      columns: [
        ...own,
        { heading: t('deleted.at'), moment: true },
        { heading: t('deleted.by') },
        { heading: t('deleted.device') },
      ],
      rows: items.map(({ values, deleted }) => [
        ...fields.map((field) => cell(field, values[field.name])),
        deleted?.at_ms ?? null,
        deleted?.officer ?? null,
        deleted?.device_name ?? null,
      ]),
    }
  }
  return (
    <span className={css.atEnd}>
      <ExportTable
        title={t('sheets.deleted', { register: label(collection.label) })}
        read={read}
        table={table}
        hasRestricted={collection.secret}
      />
    </span>
  )
}
