// A person confirms a series' last number from the paper register, and this machine goes on from there.
import { Button, Checkbox, TextInput } from '@mantine/core'
import { useState } from 'react'
import type { Schemas } from '../../../base/api/calls'
import { useApi, useRights, useWrite } from '../../../base/api/queries'
import { readDay, showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { useNow } from '../../../base/api/useNow'
import { DateField } from '../../../base/ui/DateField'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { padded, useNumbering, useSeriesName, type Series } from './series'
import { numberingCalls } from './calls'
import { numberingTexts } from './texts'

export function ConfirmButton({ series }: { series: Series }) {
  const { t } = useWords(numberingTexts)
  const { may } = useRights()
  const [opened, setOpened] = useState(false)
  if (!series.confirmable || !(may('write') || may('manage'))) return null
  return (
    <>
      <Button size="compact-sm" variant="default" data-confirm={series.id} onClick={() => setOpened(true)}>
        {t('numbering.confirm')}
      </Button>
      {opened && <ConfirmDialog series={series} close={() => setOpened(false)} />}
    </>
  )
}

function ConfirmDialog({ series, close }: { series: Series; close: () => void }) {
  const { t } = useWords(numberingTexts)
  const api = useApi(numberingCalls)
  const now = useNow()
  const today = useNumbering().data?.today ?? ''
  // The number isn't proposed: this machine may not know of the latest ones, and a proposal would just be accepted.
  const [typed, setTyped] = useState('')
  const [day, setDay] = useState('')
  const [stopped, setStopped] = useState(false)
  const [corrects, setCorrects] = useState(false)
  const [tried, setTried] = useState(false)
  const confirm = useWrite(['records'], (said: Schemas['NumberConfirmation']) => api.confirmNumber(series.id, said), {
    onSuccess: close,
  })
  const last = /^\d{1,6}$/.test(typed.trim()) ? Number(typed) : null
  const goesBack = last !== null && last < series.last
  const date = now === null ? null : readDay(day, now)
  const submit = () => {
    setTried(true)
    if (last === null || (series.asks_day && date === null)) return
    confirm.mutate({
      last,
      previous_stopped: stopped,
      ...(goesBack && corrects ? { corrects } : {}),
      ...(date === null ? {} : { today: date }),
    })
  }
  return (
    <FormDialog
      title={`${t('numbering.confirm')} · ${useSeriesName()(series)}`}
      onClose={close}
      onSubmit={submit}
      mutation={confirm}
      submitLabel={last === null ? t('numbering.confirm') : t('numbering.giveFrom', { next: padded(last + 1) })}
    >
      <TextInput
        label={t('numbering.last', { year: today.slice(0, 4) })}
        description={
          series.last > 0 ? t('numbering.lastKnown', { last: padded(series.last) }) : t('numbering.lastHint')
        }
        name="last"
        inputMode="numeric"
        autoComplete="off"
        data-autofocus
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
        error={tried && last === null ? t('numbering.lastWrong') : undefined}
      />
      {goesBack && tried && (
        <Checkbox
          label={t('numbering.corrects')}
          description={t('numbering.correctsHint')}
          checked={corrects}
          onChange={(event) => setCorrects(event.currentTarget.checked)}
        />
      )}
      {series.asks_day && (
        <DateField
          label={t('numbering.today')}
          description={t('numbering.todayHint', { day: showDate(today) })}
          name="today"
          typed={day}
          onType={setDay}
          error={tried && date === null ? t('numbering.todayWrong') : undefined}
        />
      )}
      {series.awaits_previous && (
        <Note tone="wait" title={t('numbering.previous', { name: series.previous_name || t('numbering.oldMachine') })}>
          <p>{t('numbering.previousHint')}</p>
          <Checkbox
            label={t('numbering.previousStopped')}
            checked={stopped}
            onChange={(event) => setStopped(event.currentTarget.checked)}
          />
        </Note>
      )}
      {series.waiting.length > 0 && <p>{t('numbering.willGet', { count: series.waiting.length })}</p>}
    </FormDialog>
  )
}
