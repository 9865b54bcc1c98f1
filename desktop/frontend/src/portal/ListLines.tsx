// The table of what differs: a row for each dossier, a tick for each value.
import { Checkbox } from '@mantine/core'
import type { ListChange, ListLine, Schema, Value } from '../api/types'
import { Link, paths } from '../app/router'
import { useWords } from '../i18n'
import node from '../node/node.module.css'
import { findField, listOf, toTyped } from '../schema/fields'
import { isOpen, keyOf, toggle } from './choice'
import css from './portal.module.css'

type Props = {
  schema: Schema
  lines: ListLine[]
  chosen: ReadonlySet<string>
  choose: (chosen: ReadonlySet<string>) => void
}

export function ListLines({ schema, lines, chosen, choose }: Props) {
  const { t, label } = useWords()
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
  return (
    <table className={`${node.table} ${css.lines}`} aria-label={t('portal.lines')}>
      <thead>
        <tr>
          <th scope="col">{t('portal.who')}</th>
          <th scope="col">{t('portal.row')}</th>
          <th scope="col">{t('portal.changes')}</th>
        </tr>
      </thead>
      <tbody>
        {lines.map((line) => (
          <tr key={`${line.row} ${line.id}`} data-line={line.id} data-by={line.by}>
            <th scope="row">
              <Link to={paths.record(line.collection, line.id)}>{line.who}</Link>
              <small>{[line.about, line.number].filter((part) => part !== '').join(' · ')}</small>
            </th>
            <td>
              {line.row} · {line.code}
              <small>{`${t(`portal.by.${line.by}`)}${line.doubt === '' ? '' : ` · ${t(`portal.doubt.${line.doubt}`)}`}`}</small>
            </td>
            <td>
              {line.changes.map((change) => (
                <Checkbox
                  key={change.field}
                  size="xs"
                  checked={chosen.has(keyOf(line, change)) && isOpen(line, chosen, change)}
                  disabled={!isOpen(line, chosen, change)}
                  label={t('portal.change', {
                    field: nameOf(line, change),
                    ours: words(line, change, change.ours),
                    theirs: words(line, change, change.theirs),
                  })}
                  onChange={() => choose(toggle(lines, chosen, line, change))}
                />
              ))}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
