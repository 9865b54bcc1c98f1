// What applies in a register of settings until the office has set its own.
import type { CollectionProps, Field, Values } from '../../base/api/types'
import { valueText } from '../fields/FieldValue'
import { useWords } from '../../base/i18n'
import { fromTyped, listOf, toTyped } from '../../base/schema/fields'
import { Card } from '../../base/ui/Page'
import { Table } from '../../base/ui/Table'
import { fieldsTexts } from '../fields/texts'
import { listTexts } from './texts'

export function Defaults({ schema, collection, hasOwn }: CollectionProps & { hasOwn: boolean }) {
  const { t, label, language } = useWords(fieldsTexts, listTexts)
  const rows = (collection.defaults ?? []) as Values[]
  // A record replaces a single default. Several are about different things, and stay in force beside records.
  if (rows.length === 0 || (rows.length === 1 && hasOwn)) return null
  const fields = collection.fields.filter(({ name }) => rows.some((row) => row[name] !== undefined))
  // Packs share settings, and a row may be about a register that this pack lacks.
  const applies = (row: Values) =>
    fields.every(
      (field) =>
        fromTyped(field, listOf(schema, field), toTyped(field, row[field.name])).complaint?.kind !== 'notInList',
    )
  // A term that names no register or category applies to all of them.
  const blank = ({ type }: Field) => (collection.id === 'terms' && type === 'code' ? t('list.tab.all') : '–')
  return (
    <Card flush title={t('list.defaults')} aside={language === 'vi' && collection.source}>
      <Table
        label={t('list.defaults')}
        rows={rows.filter(applies)}
        rowKey={(_, index) => index}
        columns={fields.map((field) => ({
          id: field.name,
          header: label(field.label),
          value: (row: Values) => valueText(schema, field, row[field.name], language, t) ?? blank(field),
        }))}
      />
    </Card>
  )
}
