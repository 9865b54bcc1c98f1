// The one place for days off and days worked in exchange: the country's, the province's and the office's own.
import { Button, NativeSelect } from '@mantine/core'
import { useState } from 'react'
import { useNode } from '../../../../base/api/queries'
import type { Calendar } from '../../../../base/api/types'
import { Link, navigate, paths } from '../../../../base/ui/router'
import { showDate } from '../../../../base/format/time'
import { useWords } from '../../../../base/i18n'
import { Chip } from '../../../../base/ui/Chip'
import { Icon } from '../../../../base/ui/icons'
import { Note } from '../../../../base/ui/Note'
import { Card } from '../../../../base/ui/Page'
import { SourceMark } from '../../../../base/ui/SourceMark'
import { Table, type Column } from '../../../../base/ui/Table'
import { Part } from '../../../../base/ui/Part'
import { useOfficeDay, useThisYear } from '../../../../base/api/settings'
import { useCalendar } from './useCalendar'
import { rulesPaths } from '../../../rules/paths'
import { listTexts } from '../../../../feature/list/texts'
import { rulesTexts } from '../../../rules/texts'
import { calendarTexts } from './texts'

type Day = Calendar['days'][number]

const collection = 'office_days'

export function CalendarPage() {
  const { t } = useWords(listTexts, calendarTexts, rulesTexts)
  const writable = useNode().data?.read_only === false
  const { year, years } = useYear()
  const actions = (
    <>
      {years}
      {writable && (
        <>
          <Button variant="default" onClick={() => navigate(paths.import(collection))}>
            {t('sheets.import')}
          </Button>
          <Button leftSection={<Icon name="plus" />} onClick={() => navigate(paths.new(collection))}>
            {t('care.addDay')}
          </Button>
        </>
      )}
    </>
  )
  return (
    <Part title={t('settings.calendar')} hint={t('settings.calendarHint')} action={actions}>
      <Days year={year} />
    </Part>
  )
}

/** A year's days at a server, which has them below its rules for single days. */
export function CalendarCard() {
  const { t } = useWords(rulesTexts)
  const { year, years } = useYear()
  return (
    <Card flush title={t('rules.year.title')} aside={years}>
      <Days year={year} />
    </Card>
  )
}

function useYear() {
  const { t } = useWords(rulesTexts)
  const thisYear = useThisYear()
  const [picked, setPicked] = useState<number | null>(null)
  const year = picked ?? thisYear
  const years = (
    <NativeSelect
      aria-label={t('care.year')}
      data={[thisYear - 1, thisYear, thisYear + 1, thisYear + 2].map(String)}
      value={year}
      onChange={(event) => setPicked(Number(event.currentTarget.value))}
    />
  )
  return { year, years }
}

function Days({ year }: { year: number }) {
  const { t, label } = useWords(calendarTexts, rulesTexts)
  const today = useOfficeDay()
  const { data, error } = useCalendar(year)
  const columns: Column<Day>[] = [
    { id: 'day', header: t('care.day'), value: ({ day }) => showDate(day), width: 'fit' },
    {
      id: 'kind',
      header: t('care.dayKind'),
      kind: 'badge',
      width: '8em',
      value: ({ work }) => t(work ? 'care.work' : 'care.off'),
      cell: ({ work }) => <Chip tone={work ? 'wait' : 'plain'}>{t(work ? 'care.work' : 'care.off')}</Chip>,
    },
    { id: 'name', header: t('care.dayName'), value: ({ name }) => label(name), detail: (day) => <Basis {...day} /> },
    { id: 'from', header: t('care.setBy'), width: 'fit', cell: (day) => <Origin {...day} /> },
  ]
  return (
    <>
      {data?.known === false && <Note tone="wait">{t('care.unknownYear')}</Note>}
      <Table
        label={`${t('settings.calendar')} ${year}`}
        columns={columns}
        rows={data?.days}
        error={error}
        empty={t('care.noDays')}
        rowKey={({ day }) => day}
        href={({ record }) => (record ? paths.record(collection, record) : undefined)}
        rowProps={({ day }) => ({ tone: day < today ? 'muted' : undefined })}
        exportable
      />
    </>
  )
}

/** Legal texts are cited in Vietnamese, whatever the page's language. */
function Basis({ basis }: Day) {
  return <span lang="vi">{basis}</span>
}

function Origin({ from, confidence }: Day) {
  const { t } = useWords(calendarTexts)
  if (from === 'office') return t('care.own')
  if (from === 'province') return <Link to={rulesPaths.rules}>{t('rules.ofProvince')}</Link>
  return (
    <>
      {t('care.country')}
      <small>{confidence === '?' ? t('care.derived') : <SourceMark source={null} confidence={confidence} />}</small>
    </>
  )
}
