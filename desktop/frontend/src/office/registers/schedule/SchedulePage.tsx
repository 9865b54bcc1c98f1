// The week's schedule: the meetings by day and hour.
import { Button } from '@mantine/core'
import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useSearch } from 'wouter'
import { readsRegisters } from '../../../base/api/changes'
import { useApi, useReadOnly, useWithheld } from '../../../base/api/queries'
import type { Collection, Schema } from '../../../base/api/types'
import { plusDays, showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { findField } from '../../../base/schema/fields'
import { Chip } from '../../../base/ui/Chip'
import { Dialog } from '../../../base/ui/Dialog'
import { Icon } from '../../../base/ui/icons'
import { Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { navigate, paths } from '../../../base/ui/router'
import { useShortcuts } from '../../../base/ui/shortcuts'
import { Table, type Column } from '../../../base/ui/Table'
import { RecordForm } from '../../../feature/record/RecordForm'
import { saveWordFile } from '../../documents/templates/files'
import { scheduleCalls, type Item, type Week } from './calls'
import { schedulePaths } from './paths'
import css from './schedule.module.css'
import { scheduleTexts } from './texts'
import { scheduleFirstTexts } from './texts.first'
import { ZaloDialog } from './ZaloDialog'

export function SchedulePage({ schema }: { schema: Schema }) {
  const meetings = schema.collections.find(({ id }) => id === 'meetings')
  return meetings && <Schedule schema={schema} meetings={meetings} />
}

const dayAndMonth = (day: string) => showDate(day).slice(0, 5)

const planned = ['Ten', 'Ngay', 'Gio', 'ChuTri', 'PhoiHop', 'ThanhPhan', 'DiaDiem', 'NoiBo']

function Schedule({ schema, meetings }: { schema: Schema; meetings: Collection }) {
  const { t } = useWords(scheduleFirstTexts, scheduleTexts)
  const api = useApi(scheduleCalls)
  const day = new URLSearchParams(useSearch()).get('day') ?? ''
  const query = useQuery({
    queryKey: ['records', 'schedule', day],
    queryFn: () => api.schedule(day),
    placeholderData: keepPreviousData,
    ...readsRegisters(({ id }) => id === meetings.id),
  })
  const week = query.data
  const [monday = '', , , , , , sunday = ''] = week?.days ?? []
  const writes = !useReadOnly(meetings)
  const exports = !useWithheld(null, 'export')
  const word = useMutation({ mutationFn: () => api.scheduleWord(monday), onSuccess: saveWordFile })
  const [copying, setCopying] = useState(false)
  const [adding, setAdding] = useState<{ Ngay?: string } | null>(null)
  useShortcuts({ n: () => writes && setAdding({}) })
  const fields = planned.flatMap((name) => findField(meetings, name) ?? [])
  const turn = (days: number, label: string) => (
    <Button variant="default" aria-label={label} onClick={() => navigate(schedulePaths.week(plusDays(monday, days)))}>
      <Icon name={days < 0 ? 'left' : 'right'} />
    </Button>
  )
  const isThisYear = week?.days.some((one) => one.slice(0, 4) === week.today.slice(0, 4))
  const weeks = week && (
    <span className={css.weeks}>
      {turn(-7, t('week.before'))}
      <b>{t('week.range', { from: dayAndMonth(monday), to: isThisYear ? dayAndMonth(sunday) : showDate(sunday) })}</b>
      {turn(7, t('week.after'))}
    </span>
  )
  const actions = week && (
    <>
      <Button variant="default" onClick={() => setCopying(true)}>
        {t('week.zalo')}
      </Button>
      {exports && (
        <Button variant="default" loading={word.isPending} onClick={() => word.mutate()}>
          {t('week.word')}
        </Button>
      )}
      {writes && (
        <Button onClick={() => setAdding({})} rightSection={<kbd>n</kbd>} aria-keyshortcuts="n">
          {t('week.add')}
        </Button>
      )}
    </>
  )
  return (
    <Page title={t('schedule.title')} marks={weeks} actions={actions} width="full" query={query}>
      {(shown) => (
        <>
          {word.isError && <ProblemNote error={word.error} />}
          <Days week={shown} add={writes ? (on) => setAdding({ Ngay: on }) : undefined} />
          {copying && <ZaloDialog week={shown} writes={writes} close={() => setCopying(false)} />}
          {adding !== null && (
            <Dialog
              title={t('week.adding')}
              size="xl"
              withCloseButton={false}
              closeOnEscape={false}
              closeOnClickOutside={false}
              onClose={() => setAdding(null)}
            >
              <RecordForm
                schema={schema}
                collection={meetings}
                record={null}
                initial={adding}
                sections={[{ label: null, fields, usual: planned, open: true }]}
                onCancel={() => setAdding(null)}
                onSaved={({ values }) => {
                  setAdding(null)
                  const on = String(values['Ngay'])
                  if (!shown.days.includes(on)) navigate(schedulePaths.week(on))
                }}
              />
            </Dialog>
          )}
        </>
      )}
    </Page>
  )
}

/** A day without an item has one row without one. */
type Row = { day: string; heading: string; item?: Item; follows?: boolean }

const weekdays = [0, 1, 2, 3, 4, 5, 6] as const

function Days({ week, add }: { week: Week; add: ((day: string) => void) | undefined }) {
  const { t } = useWords(scheduleFirstTexts, scheduleTexts)
  const rows = weekdays.flatMap((i): Row[] => {
    const day = week.days[i] ?? ''
    const heading = `${t(`week.days.${i}`)} ${Number(day.slice(8))}`
    const items = week.items.filter((item) => item.day === day)
    return items.length === 0 ? [{ day, heading }] : items.map((item, n) => ({ day, heading, item, follows: n > 0 }))
  })
  const marks = ({ item }: Row) => (
    <>
      {item?.clash === true && <Chip tone="wait">{t('schedule.clash')}</Chip>}
      {item?.undecided === true && <Chip tone="wait">{t('week.undecided')}</Chip>}
    </>
  )
  const columns: Column<Row>[] = [
    {
      id: 'day',
      header: t('week.day'),
      width: 'fit',
      cell: ({ heading, follows }) => <b className={follows ? css.sameDay : undefined}>{heading}</b>,
    },
    { id: 'hour', header: t('week.hour'), value: ({ item }) => item?.hour },
    {
      id: 'subject',
      header: t('week.subject'),
      primary: true,
      cell: (row) => (
        <>
          {row.item === undefined ? t('week.free') : row.item.title || t('week.erased')} {marks(row)}
        </>
      ),
    },
    { id: 'chair', header: t('week.chair'), value: ({ item }) => item?.chair },
    { id: 'attendees', header: t('week.attendees'), value: ({ item }) => item?.attendees.join(', ') },
    { id: 'place', header: t('week.place'), value: ({ item }) => item?.place },
    {
      id: 'add',
      header: '',
      kind: 'actions',
      cell: ({ day, heading, follows }) =>
        add &&
        follows !== true && (
          <Button
            variant="subtle"
            size="compact-sm"
            aria-label={`${t('week.add')}: ${heading}`}
            onClick={() => add(day)}
          >
            <Icon name="plus" />
          </Button>
        ),
    },
  ]
  return (
    <Table
      label={t('schedule.title')}
      columns={columns}
      rows={rows}
      rowKey={({ day, item }) => item?.id ?? day}
      href={({ item }) => item && paths.record('meetings', item.id)}
      rowProps={({ day, item }) => ({ tone: day === week.today ? 'current' : item ? undefined : 'muted' })}
      pageKeys
    />
  )
}
