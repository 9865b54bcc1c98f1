// The records that a wrong or doubted clock has dated, by the reason, with what a leader can do about them.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { useNow } from '../../../base/api/useNow'
import { dotted } from '../../../base/format/text'
import { hourIn, readMoment, showDay, showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { DateField } from '../../../base/ui/DateField'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { useNotice } from '../../../base/ui/notices'
import { Card, Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { paths } from '../../../base/ui/router'
import { Table, type Column } from '../../../base/ui/Table'
import css from './redating.module.css'
import { type DateDecision, type MisdatedRecord, redatingCalls } from './calls'
import { listTexts } from '../../../feature/list/texts'
import { redatingTexts } from './texts'

const reasons = ['wrong', 'set_back', 'possible', 'doubted'] as const

const nameOf = (record: MisdatedRecord) => dotted(record.code, record.secret !== true && record.title)
const moves = (date: MisdatedRecord['dates'][number]) => date.proposed_ms !== date.recorded_ms

export function RedatingPage({ schema }: { schema: Schema }) {
  const { t } = useWords(redatingTexts)
  const list = useQuery({ queryKey: ['redating', 'list'], queryFn: useApi(redatingCalls).misdatedRecords, gcTime: 0 })
  return (
    <Page title={t('redating.title')} lead={t('redating.lead')} query={list}>
      {({ records, more, may_decide: mayDecide }) => (
        <>
          {records.length === 0 && <Note tone="plain" title={t('redating.none')} />}
          {records.length > 0 && !mayDecide && <Note tone="plain" title={t('redating.onlyLeaders')} />}
          {more && <Note tone="plain" title={t('redating.more')} />}
          {reasons.map((reason) => {
            const rows = records.filter((record) => record.reason === reason)
            return rows.length > 0 && <Group key={reason} {...{ schema, reason, rows, mayDecide }} />
          })}
        </>
      )}
    </Page>
  )
}

type GroupProps = { schema: Schema; reason: MisdatedRecord['reason']; rows: MisdatedRecord[]; mayDecide: boolean }

function Group({ schema, reason, rows, mayDecide }: GroupProps) {
  const { t, label } = useWords(redatingTexts)
  const notice = useNotice()
  const [chosen, selectColumn] = useChosen(rows)
  const [dialog, setDialog] = useState<'keep' | 'other' | null>(null)
  const decide = useWrite(['redating'], useApi(redatingCalls).decideDates, {
    onSuccess: ({ decided }) => {
      setDialog(null)
      if (decided > 0) notice(t('redating.decided', { n: decided }), t('record.saved'))
    },
  })
  const send = (how: Omit<DateDecision, 'keys'>) => decide.mutate({ keys: chosen.map(({ key }) => key), ...how })
  const show = (next: typeof dialog) => {
    decide.reset()
    setDialog(next)
  }
  const refused = decide.data?.refused ?? []
  const columns: Column<MisdatedRecord>[] = [
    {
      id: 'record',
      header: t('redating.record'),
      value: nameOf,
      detail: (row) => schema.collections.flatMap((one) => (one.id === row.collection ? label(one.label) : [])),
    },
    {
      id: 'by',
      header: t('redating.savedBy'),
      cell: (row) => row.saved_by.map((by, i) => <div key={i}>{dotted(by.officer, by.device_name)}</div>),
    },
    {
      id: 'dates',
      header: t('redating.dates'),
      cell: (row) => {
        const refusal = refused.find(({ id }) => id === row.id)
        return (
          <>
            <Dates dates={row.dates} />
            {refusal !== undefined && <Note tone="bad" title={label(refusal.message)} />}
          </>
        )
      },
      detail: (row) => row.estimated && t('redating.estimated'),
    },
    {
      id: 'deadline',
      header: t('redating.deadline'),
      cell: (row) => <Dates dates={row.deadlines} />,
      detail: (row) => row.turns_late && <strong>{t('redating.turnsLate')}</strong>,
    },
  ]
  const n = chosen.length
  const idle = n === 0 || decide.isPending
  return (
    <Card title={t(`redating.${reason}`)} data-reason={reason}>
      <p>{t(`redating.${reason}Hint`)}</p>
      <Table
        label={t(`redating.${reason}`)}
        columns={mayDecide ? [selectColumn, ...columns] : columns}
        rows={rows}
        rowKey={({ key }) => key}
        href={({ collection, id }) => paths.record(collection, id)}
      />
      {refused.length > 0 && <Note tone="bad" title={t('redating.refused', { n: refused.length })} />}
      {dialog === null && decide.error !== null && <ProblemNote error={decide.error} />}
      {mayDecide && (
        <div className={css.actions}>
          {rows.some(({ dates }) => dates.some(moves)) && (
            <Button disabled={idle} onClick={() => send({})}>
              {t('redating.accept', { n })}
            </Button>
          )}
          <Button variant="default" disabled={idle} onClick={() => show('other')}>
            {t('redating.other')}
          </Button>
          <Button variant="default" disabled={idle} onClick={() => show('keep')}>
            {t('redating.keep')}
          </Button>
        </div>
      )}
      {dialog === 'keep' && (
        <FormDialog
          title={t('redating.keepTitle', { n })}
          submitLabel={t('redating.keepConfirm')}
          mutation={decide}
          onSubmit={() => send({ keep: true })}
          onClose={() => show(null)}
        >
          <p>{t('redating.keepHint')}</p>
        </FormDialog>
      )}
      {dialog === 'other' && (
        <OtherDate chosen={chosen} mutation={decide} send={(ms) => send({ at_ms: ms })} close={() => show(null)} />
      )}
    </Card>
  )
}

function useChosen(rows: MisdatedRecord[]): [MisdatedRecord[], Column<MisdatedRecord>] {
  const { t } = useWords(listTexts, redatingTexts)
  const all = rows.map(({ key }) => key)
  // A proposal that may be worse than the recorded date is never selected for her.
  const certain = rows.filter(({ reason, estimated }) => reason === 'wrong' && !estimated)
  const [keys, setKeys] = useState(certain.map(({ key }) => key))
  const box = (name: string, some: string[]) => {
    const checked = some.every((key) => keys.includes(key))
    const toggle = () => setKeys(checked ? keys.filter((key) => !some.includes(key)) : [...keys, ...some])
    return (
      <label>
        <input type="checkbox" data-select aria-label={name} checked={checked} onChange={toggle} />
      </label>
    )
  }
  return [
    rows.filter(({ key }) => keys.includes(key)),
    {
      id: 'select',
      header: '',
      kind: 'select',
      width: 'fit',
      heading: box(t('redating.selectAll'), all),
      cell: (row) => box(t('batch.select', { name: nameOf(row) }), [row.key]),
    },
  ]
}

function Dates({ dates }: Pick<MisdatedRecord, 'dates'>) {
  const { t, label } = useWords(redatingTexts)
  return dates.map((date, i) => {
    const show = date.day_only === true ? showDay : showMoment
    return (
      <div key={i}>
        {label(date.label)}: <span className={css.moment}>{show(date.recorded_ms)}</span>{' '}
        {moves(date) ? (
          <strong className={css.moment}>→ {show(date.proposed_ms)}</strong>
        ) : (
          `(${t('redating.unchanged')})`
        )}
      </div>
    )
  })
}

type OtherProps = {
  chosen: MisdatedRecord[]
  mutation: { isPending: boolean; error: unknown }
  send: (ms: number) => void
  close: () => void
}

function OtherDate({ chosen, mutation, send, close }: OtherProps) {
  const { t, label } = useWords(redatingTexts)
  const now = useNow()
  const [first] = chosen
  const date = first?.dates[0]
  const [typed, setTyped] = useState(date === undefined ? '' : showMoment(date.proposed_ms))
  const [tried, setTried] = useState(false)
  if (first === undefined || date === undefined) return null
  const moment = now === null || hourIn(typed) === null ? null : readMoment(typed, 'moment', now)
  return (
    <FormDialog
      title={t('redating.otherTitle', { n: chosen.length })}
      mutation={mutation}
      onSubmit={() => (moment === null ? setTried(true) : send(Date.parse(moment)))}
      onClose={close}
    >
      <DateField
        kind="moment"
        label={dotted(nameOf(first), label(date.label))}
        description={t('redating.otherHint')}
        error={tried && moment === null ? t('redating.noMoment') : undefined}
        typed={typed}
        onType={setTyped}
        data-autofocus
      />
    </FormDialog>
  )
}
