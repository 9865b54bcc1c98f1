// The day's cash: the fees of all registers, by the officer who took them, and each payment behind the sums.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { useMoney } from '../reception/copies/money'
import { officeDay, readDay, showDate, showDay } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { useNow } from '../../../base/api/useNow'
import { DateField } from '../../../base/ui/DateField'
import { Note } from '../../../base/ui/Note'
import { Card, Loaded, Page } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import { dotted } from '../../../base/format/text'
import { originOf, type Entry } from './cashEntries'
import css from '../reception/reception.module.css'
import { type Cash, cashCalls } from './calls'
import { recordTexts } from '../../../feature/record/texts'
import { inboxTexts } from '../../registers/inbox/texts'
import { receptionTexts } from '../reception/texts'
import { cashTexts } from './texts'

export function CashPage({ schema }: { schema: Schema }) {
  const { t } = useWords(cashTexts, receptionTexts)
  const api = useApi(cashCalls)
  const now = useNow()
  const [typed, setTyped] = useState({ from: '', to: '' })
  const from = now === null ? null : typed.from === '' ? officeDay(now) : readDay(typed.from, now)
  const to = now === null || typed.to === '' ? from : readDay(typed.to, now)
  const cash = useQuery({
    queryKey: ['records', 'cash', from, to],
    queryFn: () => api.cash(from ?? '', to ?? ''),
    enabled: from !== null && to !== null,
  })
  const thisMonth = () => now !== null && setTyped({ from: `01${showDay(now).slice(2)}`, to: showDay(now) })
  return (
    <Page title={t('cash.title')} lead={t('cash.lead')}>
      <div className={css.period}>
        <DateField
          label={t('cash.from')}
          placeholder={t('cash.today')}
          typed={typed.from}
          onType={(text) => setTyped({ ...typed, from: text })}
        />
        <DateField
          label={t('cash.to')}
          placeholder={t('cash.sameDay')}
          typed={typed.to}
          onType={(text) => setTyped({ ...typed, to: text })}
        />
        <Button variant="default" onClick={thisMonth}>
          {t('cash.thisMonth')}
        </Button>
      </div>
      {now !== null && (from === null || to === null) ? (
        <Note tone="plain" title={t('answers.noDay')} />
      ) : (
        <Loaded query={cash}>{(data) => <Sums schema={schema} cash={data} />}</Loaded>
      )}
    </Page>
  )
}

type Payment = Entry & { key: string }

const keyed = (entries: Entry[]) => entries.map((entry, i) => ({ ...entry, key: String(i) }))

const marks = {
  deleted: 'cash.markDeleted',
  twice: 'cash.markTwice',
  conflict: 'cash.markConflict',
  overdrawn: 'cash.markOverdrawn',
} as const

/** Why a payment waits for a person, if it does. */
const doubtOf = (payment: Entry) =>
  (['deleted', 'twice', 'conflict', 'overdrawn'] as const).find((doubt) => payment[doubt])

function Sums({ schema, cash }: { schema: Schema; cash: Cash }) {
  const { t, label } = useWords(recordTexts, cashTexts, receptionTexts)
  const { bare, money } = useMoney()
  const registers = schema.collections.filter(({ fee }) => fee !== undefined)
  // The pack's name for copies would read as the total of all three books of attestations.
  const nameOf = (id: string) =>
    id === 'copies' ? t('cash.copies') : registers.flatMap((one) => (one.id === id ? label(one.label) : [])).join('')
  const officer = (row: { officer: string }) => row.officer || t('cash.nobody')
  function amount<Row>(id: string, header: string, value: (row: Row) => number): Column<Row> {
    return { id, header, kind: 'number', value, cell: (row) => bare(value(row)) }
  }
  type Takings = Cash['takings'][number]
  const sums: Column<Takings>[] = [
    { id: 'day', header: t('cash.day'), value: ({ day }) => showDate(day), width: 'fit' },
    { id: 'officer', header: t('cash.officer'), value: officer, primary: true },
    ...registers.map(({ id }) => amount<Takings>(id, nameOf(id), (row) => row.by_collection[id] ?? 0)),
    amount('sum', t('cash.sum'), (row) => row.amount),
  ]
  const payments: Column<Payment>[] = [
    { id: 'code', header: t('cash.number'), value: ({ code }) => code },
    { id: 'payer', header: t('cash.payer'), value: ({ payer = '' }) => payer, sortable: 'asc' },
    { id: 'register', header: t('cash.register'), value: ({ collection }) => nameOf(collection), sortable: 'asc' },
    { id: 'paid', header: t('cash.paid'), kind: 'moment', value: (row) => row.paid_ms, sortable: 'asc' },
    { id: 'officer', header: t('cash.officer'), value: officer, sortable: 'asc' },
    { id: 'receipt', header: t('cash.receipt'), value: ({ receipt }) => receipt },
    amount('amount', t('fee.amount'), (row) => row.amount),
  ]
  const remark = (row: Entry) => {
    const doubt = doubtOf(row)
    return dotted(doubt === undefined ? '' : t(marks[doubt]), originOf(row, t))
  }
  const otherDays = cash.other_days ?? []
  const sumOf = (kind: Entry['kind']) =>
    money(cash.payments.reduce((sum, row) => sum + (row.kind === kind ? row.amount : 0), 0))
  const amended = cash.payments.some(({ kind = 'payment' }) => kind !== 'payment')
  if (amended)
    payments.push({ id: 'kind', header: t('cash.kind'), value: ({ kind = 'payment' }) => t(`refund.kind.${kind}`) })
  if ([...cash.payments, ...otherDays].some(remark))
    payments.push({ id: 'remark', header: t('cash.remark'), value: remark })
  const entries = (title: string, rows: Entry[]) =>
    rows.length > 0 && (
      <Card flush title={title}>
        <Table
          label={title}
          columns={payments}
          rows={keyed(rows)}
          rowKey={({ key }) => key}
          href={({ collection, id }) => paths.record(collection, id)}
          exportable
        />
      </Card>
    )
  return (
    <>
      {cash.damaged > 0 && <Note tone="bad" title={t('cash.damaged', { n: cash.damaged })} />}
      <Doubtful payments={cash.payments} />
      <p className={css.big} data-cash={cash.total}>
        {t('cash.total', { amount: money(cash.total) })}
      </p>
      {amended && (
        <p>
          {t('cash.parts', { payment: sumOf('payment'), refund: sumOf('refund'), correction: sumOf('correction') })}
        </p>
      )}
      <Table
        label={t('cash.title')}
        columns={sums}
        rows={cash.takings}
        rowKey={(row) => `${row.day} ${row.officer}`}
        empty={t('cash.none')}
        exportable
      />
      {entries(t('cash.payments'), cash.payments)}
      {entries(t('cash.otherDays'), otherDays)}
    </>
  )
}

/** The payments that may make the sums wrong. */
function Doubtful({ payments }: Pick<Cash, 'payments'>) {
  const { t } = useWords(cashTexts, inboxTexts)
  const doubtful = payments.filter((payment) => payment.repeats !== undefined || doubtOf(payment) !== undefined)
  if (doubtful.length === 0) return null
  const byRecord = new Map(doubtful.map((payment) => [payment.id, payment]))
  return (
    <Note tone="wait" title={t('cash.doubtful')}>
      {[...byRecord].map(([id, payment]) => (
        <p key={id}>
          {t(`cash.${doubtOf(payment) ?? 'repeats'}`, { code: payment.code, repeats: payment.repeats })}{' '}
          <Link to={paths.record(payment.collection, id)} aria-label={`${t('inbox.open')}: ${payment.code}`}>
            {t('inbox.open')}
          </Link>
        </p>
      ))}
    </Note>
  )
}
