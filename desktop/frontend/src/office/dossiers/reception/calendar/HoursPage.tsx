// Office hours: those in force, those that begin later, and a small form that changes them from a day on.
import { Button, Checkbox, Input, TextInput } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../../../../base/api/idempotency'
import { useApi, useSearchPage, useWrite } from '../../../../base/api/queries'
import type { Values } from '../../../../base/api/types'
import { useNotice } from '../../../../base/ui/notices'
import { readDay, showDate } from '../../../../base/format/time'
import { useKeptDraft } from '../../../../base/drafts/useKeptDraft'
import { useWords } from '../../../../base/i18n'
import { useNow } from '../../../../base/api/useNow'
import { DateField } from '../../../../base/ui/DateField'
import { FormDialog } from '../../../../base/ui/Form'
import { Card, Loaded } from '../../../../base/ui/Page'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import { Part } from '../../../../base/ui/Part'
import { useOfficeDay, useThisYear } from '../../../../base/api/settings'
import css from '../../../../base/ui/settings.module.css'
import {
  describeHours,
  emptySchedule,
  faultOf,
  timeFields,
  toRecords,
  toSchedule,
  weekdays,
  type Schedule,
} from './week'
import { Table } from '../../../../base/ui/Table'
import { useInForce } from '../../../rules/inForce'
import { rulesTexts } from '../../../rules/texts'
import { useWho } from '../../../rules/useValueWords'
import { useCalendar } from './useCalendar'
import type { OfficeWeek } from './calls'
import { recordTexts } from '../../../../feature/record/texts'
import { calendarFirstTexts } from './texts.first'
import { calendarTexts } from './texts'

const collection = 'office_hours'

export function HoursPage() {
  const { t } = useWords(calendarTexts)
  return (
    <Part title={t('settings.hours')} hint={t('settings.hoursHint')}>
      <Loaded query={useCalendar(useThisYear())}>
        {({ weeks: [current, ...coming] }) =>
          current && (
            <>
              <CurrentWeek week={current} />
              {coming.map((week) => (
                <ComingWeek key={week.since} week={week} />
              ))}
            </>
          )
        }
      </Loaded>
    </Part>
  )
}

function CurrentWeek({ week }: { week: OfficeWeek }) {
  const { t } = useWords(calendarTexts, rulesTexts)
  const [changing, setChanging] = useState(false)
  const who = useWho()
  const inForce = useInForce()
  const values = inForce.data?.find(({ register }) => register === collection)?.values ?? []
  const setBy = ({ weekdays: days }: OfficeWeek['hours'][number]) =>
    [...new Set(values.filter(({ about }) => days.includes(Number(about['Thu']))).map(who))].join('; ')
  const change = (
    <Button variant="default" aria-label={t('hours.change')} onClick={() => setChanging(true)}>
      {t('inForce.change')}
    </Button>
  )
  return (
    <Card flush title={t('inForce.value')} aside={change}>
      <Table
        hideHeader
        label={t('settings.hours')}
        rows={week.hours}
        error={inForce.error}
        rowKey={(_, index) => index}
        columns={[
          { id: 'hours', header: t('settings.hours'), value: (hours) => describeHours(hours, t) },
          {
            id: 'who',
            header: t('inForce.who'),
            width: '34%',
            cell: (hours) => <span className={css.gone}>{setBy(hours)}</span>,
          },
        ]}
      />
      {changing && <HoursForm current={week} close={() => setChanging(false)} />}
    </Card>
  )
}

function Week({ week }: { week: OfficeWeek }) {
  const { t } = useWords(calendarFirstTexts)
  return week.hours.map((hours) => <p key={hours.weekdays[0]}>{describeHours(hours, t)}</p>)
}

/** The office can delete hours that it has set and that haven't begun. It can't delete the province's. */
function ComingWeek({ week }: { week: OfficeWeek }) {
  const { t } = useWords(recordTexts, calendarTexts)
  const api = useApi()
  const day = showDate(week.since)
  const newest = useSearchPage(collection, { sort: { field: 'TuNgay', desc: true }, limit: 200 }).data?.items ?? []
  const own = newest.filter(({ values }) => values['TuNgay'] === week.since)
  const remove = useWrite(['records'], () =>
    Promise.all(own.map(({ id, version }) => api.remove(collection, id, version))),
  )
  const button = (
    <Button
      variant="default"
      aria-label={t('hours.remove', { day })}
      loading={remove.isPending}
      onClick={() => remove.mutate()}
    >
      {t('deleted.delete')}
    </Button>
  )
  return (
    <Card title={t('hours.coming', { day })} aside={own.length > 0 && button}>
      <Week week={week} />
      {remove.isError && <ProblemNote error={remove.error} />}
    </Card>
  )
}

/** Saves the records of one week in turn. A retry after a failure saves them all again, and the latest count. */
function useSaveWeek(onSaved: () => void) {
  const { t } = useWords()
  const api = useApi()
  const once = useSendOnce()
  const client = useQueryClient()
  const notice = useNotice()
  return useMutation({
    mutationFn: async (records: Values[]) => {
      for (const values of records) await once(values, (key) => api.create(collection, values, key))
    },
    onSuccess: () => {
      onSaved()
      notice(t('officers.saved'))
      return client.invalidateQueries({ queryKey: ['records'] })
    },
  })
}

function HoursForm({ current, close }: { current: OfficeWeek; close: () => void }) {
  const { t } = useWords(recordTexts, calendarTexts)
  const now = useNow()
  const today = useOfficeDay()
  const first = current.hours.length === 0 ? [emptySchedule] : current.hours.map(toSchedule)
  const [typing, setTyping, draft] = useKeptDraft<{ schedules?: Schedule[]; day?: string }>(
    {},
    { name: 'office-hours', title: t('settings.hours') },
  )
  const { schedules = first, day: typedDay = showDate(today) } = typing
  const setSchedules = (changed: Schedule[]) => setTyping({ ...typing, schedules: changed })
  const [tried, setTried] = useState(false)
  const save = useSaveWeek(() => {
    draft.saved()
    close()
  })
  const since = now === null ? null : readDay(typedDay, now)
  const closed = schedules.every((schedule) => schedule.weekdays.length === 0)
  // A weekday belongs to one schedule, so choosing it here takes it from the others.
  const change = (at: number, changed: Schedule) => {
    const without = (other: Schedule) => other.weekdays.filter((day) => !changed.weekdays.includes(day))
    setSchedules(schedules.map((other, i) => (i === at ? changed : { ...other, weekdays: without(other) })))
  }
  const submit = () => {
    setTried(true)
    if (since !== null && !closed && !schedules.some(faultOf)) save.mutate(toRecords(schedules, since))
  }
  const faultText = (schedule: Schedule) => {
    const fault = closed ? 'noDays' : faultOf(schedule)
    return tried && fault !== null ? t(`hours.${fault}`) : undefined
  }
  return (
    <FormDialog title={t('hours.change')} size="xl" onClose={close} onSubmit={submit} mutation={save} draft={draft}>
      {schedules.map((schedule, at) => (
        <ScheduleFields key={at} schedule={schedule} error={faultText(schedule)} onChange={(to) => change(at, to)} />
      ))}
      {schedules.every((schedule) => schedule.weekdays.length > 0) && (
        <div>
          <Button variant="default" onClick={() => setSchedules([...schedules, emptySchedule])}>
            {t('hours.more')}
          </Button>
        </div>
      )}
      <DateField
        maw={320}
        label={t('hours.since')}
        description={t('hours.sinceHint')}
        typed={typedDay}
        onType={(day) => setTyping({ ...typing, day })}
        error={tried && since === null && t('form.badDate')}
      />
    </FormDialog>
  )
}

type ScheduleProps = { schedule: Schedule; error: string | undefined; onChange: (schedule: Schedule) => void }

function ScheduleFields({ schedule, error, onChange }: ScheduleProps) {
  const { t } = useWords(calendarTexts)
  return (
    <div className={css.schedule}>
      <Checkbox.Group
        label={t('hours.days')}
        value={schedule.weekdays.map(String)}
        onChange={(days) => onChange({ ...schedule, weekdays: weekdays.filter((day) => days.includes(String(day))) })}
      >
        <div className={css.weekdays}>
          {weekdays.map((day) => (
            <Checkbox key={day} value={String(day)} label={t(`hours.weekday${day}`)} />
          ))}
        </div>
      </Checkbox.Group>
      <div className={css.times}>
        {timeFields.map((field) => (
          <TextInput
            key={field}
            label={t(`hours.${field}`)}
            autoComplete="off"
            value={schedule[field]}
            onChange={(event) => onChange({ ...schedule, [field]: event.currentTarget.value })}
          />
        ))}
      </div>
      {error !== undefined && <Input.Error role="alert">{error}</Input.Error>}
    </div>
  )
}
