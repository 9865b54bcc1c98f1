// The table of what differs: a row for each dossier, a tick for each value.
import { Checkbox } from '@mantine/core'
import type { ListChange, ListLine, Schema, Value } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { useWords } from '../../base/i18n'
import { findField, listOf, toTyped } from '../../base/schema/fields'
import { Table, type Column } from '../../base/ui/Table'
import { isOpen, keyOf, separateKey, toggle, toggleSeparate } from './choice'
import { dotted } from '../../base/format/text'
import { officialField } from './entry'
import { portalTexts } from './texts'

type Props = {
  schema: Schema
  lines: ListLine[]
  chosen: ReadonlySet<string>
  choose: (chosen: ReadonlySet<string>) => void
}

export function ListLines({ schema, lines, chosen, choose }: Props) {
  const { t, label } = useWords(portalTexts)
  const fieldOf = (line: ListLine, name: string) => {
    const collection = schema.collections.find(({ id }) => id === line.collection)
    return collection === undefined ? undefined : findField(collection, name)
  }
  const words = (line: ListLine, { field: name }: ListChange, value: Value) => {
    const field = fieldOf(line, name)
    if (field === undefined || value === null) return t('portal.empty')
    const item = listOf(schema, field)?.items.find(({ code }) => code === value)
    return item === undefined ? toTyped(field, value) : label(item.label)
  }
  const nameOf = (line: ListLine, { field: name }: ListChange) => {
    const field = fieldOf(line, name)
    return field === undefined ? name : label(field.label)
  }
  const tick = (line: ListLine, change: ListChange) => (
    <Checkbox
      key={change.field}
      my={4}
      checked={chosen.has(keyOf(line, change)) && isOpen(line, chosen, change)}
      disabled={!isOpen(line, chosen, change)}
      label={t(change.field === officialField ? 'portal.same' : 'portal.change', {
        field: nameOf(line, change),
        ours: words(line, change, change.ours),
        theirs: words(line, change, change.theirs),
      })}
      onChange={() => choose(toggle(lines, chosen, line, change))}
    />
  )
  const separate = ({ row }: ListLine) => (
    <Checkbox
      key="separate"
      my={4}
      checked={chosen.has(separateKey(row))}
      label={t('portal.separate')}
      onChange={() => choose(toggleSeparate(lines, chosen, row))}
    />
  )
  const columns: Column<ListLine>[] = [
    {
      id: 'who',
      header: t('portal.who'),
      cell: (line) => <Link to={paths.record(line.collection, line.id)}>{line.who}</Link>,
      detail: ({ about, number }) => dotted(about, number),
    },
    {
      id: 'row',
      header: t('portal.row'),
      value: ({ row, code }) => `${row} · ${code}`,
      detail: ({ by, doubt }) => dotted(t(`portal.by.${by}`), doubt && t(`portal.doubt.${doubt}`)),
    },
    {
      id: 'changes',
      header: t('portal.changes'),
      cell: (line) => [...line.changes.map((change) => tick(line, change)), line.by !== 'code' && separate(line)],
    },
  ]
  return (
    <Table
      label={t('portal.lines')}
      columns={columns}
      rows={lines}
      rowKey={({ row, id }) => `${row} ${id}`}
      rowProps={({ id, by }) => ({ 'data-line': id, 'data-by': by })}
      allRows
    />
  )
}
