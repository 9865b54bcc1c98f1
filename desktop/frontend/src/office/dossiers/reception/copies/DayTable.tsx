// The copies of a day, newest first, and what they add up to.
import type { CollectionProps, Rec } from '../../../../base/api/types'
import { paths } from '../../../../base/ui/router'
import { valueText } from '../../../../feature/fields/FieldValue'
import { showDate, showStoredMoment } from '../../../../base/format/time'
import { useWords } from '../../../../base/i18n'
import { findField } from '../../../../base/schema/fields'
import { Chip } from '../../../../base/ui/Chip'
import { Icon } from '../../../../base/ui/icons'
import { Card } from '../../../../base/ui/Page'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import { Table, type Column } from '../../../../base/ui/Table'
import css from './copies.module.css'
import { holdsCopies, readNumber, shortNumber, sum, type CopiesFields } from './count'
import { useTakings } from './takings'
import { useMoney } from './money'
import { fieldsTexts } from '../../../../feature/fields/texts'
import { listTexts } from '../../../../feature/list/texts'
import { copiesTexts } from './texts'

type Props = CollectionProps & {
  fields: CopiesFields
  rows: Rec[]
  day: string
  today: string
  /** The book of this machine; another one is named beside its numbers. */
  book: string | undefined
  last: string | undefined
  turn: (days: number) => void
  openWhole: () => void
}

export function DayTable({ schema, collection, fields, rows, day, today, book, last, turn, openWhole }: Props) {
  const { t, label, language } = useWords(fieldsTexts, listTexts, copiesTexts)
  const { money, bare } = useMoney()
  const all = sum(fields, rows)
  const { total, ofRow, ofOtherDays, officers, error } = useTakings(collection.id, day, rows)
  const paper = findField(collection, fields.paper)
  const text = (field: string) => (row: Rec) => String(row.values[field] ?? '')
  const numberOf = (row: Rec) => row.values[collection.code ?? '']
  const otherBook = (row: Rec) => {
    const its = readNumber(numberOf(row))?.book
    return its !== undefined && book !== undefined && its !== book && t('copies.bookOf', { book: its })
  }
  const columns: Column<Rec>[] = [
    {
      id: 'number',
      header: t('copies.number'),
      value: (row) => shortNumber(numberOf(row), language),
      detail: otherBook,
    },
    {
      id: 'time',
      header: t('copies.time'),
      only: 'wide',
      value: (row) => showStoredMoment(Date.parse(text(fields.at)(row))).slice(11),
    },
    { id: 'commune', header: t('list.commune'), value: ({ commune }) => commune },
    { id: 'name', header: t('copies.name'), value: text(fields.name) },
    {
      id: 'paper',
      header: t('copies.paper'),
      value: ({ values }) => paper && valueText(schema, paper, values[fields.paper], language, t),
    },
    { id: 'pages', header: t('copies.pages'), kind: 'number', only: 'wide', value: text(fields.pages) },
    { id: 'copies', header: t('copies.copies'), kind: 'number', value: text(fields.copies) },
    { id: 'fee', header: t('copies.fee'), kind: 'number', value: (row) => bare(ofRow(row)) },
    {
      id: 'signer',
      header: t('copies.signer'),
      kind: 'badge',
      cell: (row) => text(fields.signer)(row).replace(/,.*/, '') || <Chip tone="wait">{t('copies.unsigned')}</Chip>,
    },
  ]
  const leftOut = [
    ...(holdsCopies(fields) ? [] : ['pages', 'copies']),
    rows.some(({ commune }) => commune !== undefined) ? 'time' : 'commune',
  ]
  return (
    <Card flush>
      <div className={css.dayHead}>
        <button
          type="button"
          className={css.turn}
          onClick={() => turn(-1)}
          aria-label={t('copies.before')}
          title={t('copies.before')}
        >
          <Icon name="left" />
        </button>
        <h2>{day === today ? t('copies.today') : showDate(day)}</h2>
        <button
          type="button"
          className={css.turn}
          onClick={() => turn(1)}
          disabled={day >= today}
          aria-label={t('copies.after')}
          title={t('copies.after')}
        >
          <Icon name="right" />
        </button>
        <button type="button" className={css.quiet} onClick={openWhole}>
          {t('copies.whole')}
        </button>
        <p className={css.sum} data-sum={total}>
          {total !== undefined &&
            (rows.length > 0 || total !== 0) &&
            t(holdsCopies(fields) ? 'copies.sum' : 'copies.sumOfEntries', {
              papers: all.papers,
              copies: all.copies,
              money: money(total),
            })}
          {ofOtherDays !== 0 && <small>{t('copies.ofOtherDays', { money: money(ofOtherDays) })}</small>}
          {officers.length > 1 && (
            <small>
              {officers
                .map(({ officer, fee }) => `${officer === '' ? t('copies.nobody') : officer} ${money(fee)}`)
                .join(' · ')}
            </small>
          )}
        </p>
      </div>
      {error !== null && <ProblemNote error={error} />}
      <Table
        label={holdsCopies(fields) ? t('copies.title') : label(collection.label)}
        columns={columns.filter(({ id }) => !leftOut.includes(id))}
        rows={rows}
        empty={t('copies.none')}
        rowKey={({ id }) => id}
        href={({ id }) => paths.record(collection.id, id)}
        rowProps={({ id }) => ({ tone: id === last ? 'current' : undefined })}
      />
    </Card>
  )
}
