// The rows that resemble stored records, each beside its record. One answer holds for all, with exceptions.
import { NativeSelect } from '@mantine/core'
import type { Collection } from '../../base/api/types'
import { showCount } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import { findField } from '../../base/schema/fields'
import { Table, type Column } from '../../base/ui/Table'
import type { Decisions, Similar } from './calls'
import css from './layout.module.css'
import { importsTexts } from './texts'

type Row = Similar['rows'][number]
type Difference = NonNullable<Row['records'][number]['differences']>[number]

type Props = {
  collection: Collection
  pairs: Similar
  decisions: Decisions | undefined
  decide: (decisions: Decisions) => void
  disabled: boolean
}

export function SimilarRows({ collection, pairs, decisions, decide, disabled }: Props) {
  const { t, label, language } = useWords(importsTexts)
  const said = decisions?.seen === pairs.version ? decisions : { seen: pairs.version }
  const options = (several: boolean) => [
    { value: '', label: t('similar.open'), disabled: true },
    ...(['update', 'add', 'skip'] as const)
      .slice(several ? 1 : 0)
      .map((value) => ({ value, label: t(`similar.${value}`) })),
  ]
  const answerOf = ({ row, several }: Row) =>
    said.rows?.[row] ?? (several && said.all === 'update' ? '' : (said.all ?? ''))
  const describe = ({ field: name = '', stored, given }: Difference) => {
    const field = findField(collection, name)
    const show = (text = '') =>
      field?.type === 'money' && text !== '' ? showCount(Number(text), language) : text || t('sheets.empty')
    return (
      <div key={name}>{`${field === undefined ? name : label(field.label)}: ${show(stored)} → ${show(given)}`}</div>
    )
  }
  const columns: Column<Row>[] = [
    {
      id: 'row',
      header: t('sheets.inFile'),
      value: ({ title }) => title,
      detail: ({ row }) => t('sheets.row', { row }),
    },
    {
      id: 'records',
      header: t('similar.record'),
      cell: ({ records }) =>
        records.map(({ id, title, differences }) => (
          <div key={id}>
            <b>{title}</b>
            {differences?.map(describe) ?? <div>{t('similar.equal')}</div>}
          </div>
        )),
    },
    {
      id: 'decision',
      header: t('similar.decision'),
      width: '30%',
      cell: (row) => (
        <NativeSelect
          aria-label={t('similar.ofRow', { row: row.row })}
          description={row.several && t('similar.several')}
          data={options(row.several)}
          value={answerOf(row)}
          onChange={(event) => decide({ ...said, rows: { ...said.rows, [row.row]: event.currentTarget.value } })}
        />
      ),
    },
  ]
  const title = t('similar.title', { n: showCount(pairs.rows.length, language) })
  return (
    <fieldset className={css.layout} aria-label={title} disabled={disabled}>
      <div className={css.forAll}>
        <b>{title}</b>
        <NativeSelect
          aria-label={t('similar.all')}
          data={options(pairs.rows.every(({ several }) => several)).map((one) =>
            one.value === '' ? { ...one, label: t('similar.all') } : one,
          )}
          value={said.all ?? ''}
          onChange={(event) => decide({ ...said, all: event.currentTarget.value })}
        />
      </div>
      <Table
        label={title}
        columns={columns}
        rows={pairs.rows.toSorted((a, b) => Number(b.several) - Number(a.several))}
        rowKey={({ row }) => row}
      />
    </fieldset>
  )
}
