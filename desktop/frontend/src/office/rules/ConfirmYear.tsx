// Confirms a year's days off for all communes, starting from those that the program proposes.
import { ActionIcon, Button, NativeSelect, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import type { Calendar } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { useSend } from '../../server/requests/queries'
import { readDay, showDate } from '../../base/format/time'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { useThisYear } from '../../base/api/settings'
import { DateField } from '../../base/ui/DateField'
import { Form } from '../../base/ui/Form'
import { Icon } from '../../base/ui/icons'
import { Note } from '../../base/ui/Note'
import { Loaded, Page } from '../../base/ui/Page'
import css from './year.module.css'
import { useCalendar } from '../dossiers/reception/calendar/useCalendar'
import { rulesCalls } from './calls'
import { asksTexts } from '../../server/requests/texts'
import { rulesTexts } from './texts'

const isOpen = ({ known, days }: Calendar) => !known || days.some(({ from }) => from === 'province')

/** Reminds an administrator of a year whose slips are, or soon will be, provisional. */
export function YearReminder({ begin }: { begin: (year: number) => void }) {
  const { t } = useWords(rulesTexts)
  const year = useCalendar(useThisYear()).data?.to_confirm
  if (year === undefined) return null
  return (
    <Note tone="wait">
      {t('rules.year.reminder', { year })}
      <Button variant="default" onClick={() => begin(year)}>
        {t('rules.year.review')}
      </Button>
    </Note>
  )
}

/** Without a year, it opens the first that the program doesn't have. */
export function ConfirmYear({ year, close }: { year: number | null; close: () => void }) {
  const { t } = useWords(rulesTexts)
  const thisYear = useThisYear()
  const [picked, pick] = useState(year)
  const queries = [useCalendar(thisYear), useCalendar(thisYear + 1), useCalendar(thisYear + 2)]
  const unread = queries.find(({ data }) => data === undefined)
  const open = queries.flatMap(({ data }) => (data !== undefined && isOpen(data) ? [data] : []))
  const calendar = open.find((one) => (picked === null ? !one.known : one.year === picked)) ?? open[0]
  const years = (
    <NativeSelect
      aria-label={t('care.year')}
      data={open.map((one) => String(one.year))}
      value={calendar?.year}
      onChange={(event) => pick(Number(event.currentTarget.value))}
    />
  )
  return (
    <Page title={t('rules.year.title')} lead={t('rules.year.hint')} actions={years}>
      {unread !== undefined && <Loaded query={unread}>{() => null}</Loaded>}
      {unread === undefined && calendar !== undefined && (
        <YearForm key={calendar.year} calendar={calendar} close={close} />
      )}
    </Page>
  )
}

type Row = { key: number; typed: string; name: string; work: boolean }

function YearForm({ calendar, close }: { calendar: Calendar; close: () => void }) {
  const { t } = useWords(asksTexts, rulesTexts)
  const api = useApi(rulesCalls)
  const notice = useNotice()
  const [{ rows, basis }, setTyping, draft] = useKeptDraft<{ rows: Row[]; basis: string }>(
    {
      rows: calendar.days.map(({ day, name, work }, key) => ({ key, typed: showDate(day), name: name.vi, work })),
      basis: calendar.known ? (calendar.days[0]?.basis ?? '') : '',
    },
    { name: `year.${calendar.year}`, title: dotted(t('rules.year.title'), String(calendar.year)) },
  )
  const setRows = (changed: Row[]) => setTyping({ rows: changed, basis })
  const [checked, setChecked] = useState(false)
  // A day that is typed without its year belongs to the calendar's.
  const midyear = (Date.UTC(calendar.year, 0, 1) + Date.UTC(calendar.year, 11, 31)) / 2
  const dayOf = ({ typed }: Row) => readDay(typed, midyear) ?? ''
  const isInYear = (row: Row) => dayOf(row).startsWith(`${calendar.year}-`)
  const confirm = useSend(
    () =>
      api.confirmYear(calendar.year, {
        basis,
        days: rows.map((row) => ({ day: dayOf(row), name: row.name, work: row.work })),
      }),
    () => {
      draft.saved()
      notice(t('asks.queued'))
      close()
    },
  )
  const submit = () => {
    setChecked(true)
    if (basis.trim() !== '' && rows.every((row) => isInYear(row) && row.name.trim() !== '')) confirm.mutate()
  }
  const change = (row: Row, to: Partial<Row>) => setRows(rows.map((one) => (one === row ? { ...row, ...to } : one)))
  const add = () => setRows([...rows, { key: (rows.at(-1)?.key ?? 0) + 1, typed: '', name: '', work: false }])
  return (
    <Form
      mutation={confirm}
      onSubmit={submit}
      onCancel={close}
      submitLabel={t('rules.year.confirm', { year: calendar.year })}
      draft={draft}
      confirmCancel
      enterSubmits={false}
    >
      {rows.map((row) => (
        <div key={row.key} className={css.row}>
          <DateField
            aria-label={t('care.day')}
            typed={row.typed}
            near={midyear}
            onType={(typed) => change(row, { typed })}
            error={checked && !isInYear(row) && t('rules.year.otherYear', { year: calendar.year })}
            autoFocus={row.typed === ''}
          />
          <NativeSelect
            aria-label={t('care.dayKind')}
            data={[
              { value: 'off', label: t('care.off') },
              { value: 'work', label: t('care.work') },
            ]}
            value={row.work ? 'work' : 'off'}
            onChange={(event) => change(row, { work: event.currentTarget.value === 'work' })}
          />
          <TextInput
            aria-label={t('care.dayName')}
            maxLength={200}
            value={row.name}
            onChange={(event) => change(row, { name: event.currentTarget.value })}
            error={checked && row.name.trim() === '' && t('rules.year.needed')}
          />
          <ActionIcon
            aria-label={t('rules.year.remove', { day: row.typed })}
            onClick={() => setRows(rows.filter((one) => one !== row))}
          >
            <Icon name="trash" size={16} />
          </ActionIcon>
        </div>
      ))}
      <div>
        <Button variant="default" leftSection={<Icon name="plus" />} onClick={add}>
          {t('care.addDay')}
        </Button>
      </div>
      <TextInput
        label={t('rules.basis')}
        description={t('rules.year.basisHint')}
        withAsterisk
        maxLength={300}
        value={basis}
        onChange={(event) => setTyping({ rows, basis: event.currentTarget.value })}
        error={checked && basis.trim() === '' && t('rules.year.needed')}
      />
    </Form>
  )
}
