// Before a report goes, the officer is told what nobody has looked at.
import { Button, Checkbox } from '@mantine/core'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import type { ReportPage } from '../../base/api/reports'
import { officeDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Differences } from './Differences'
import { Offers } from './Disasters'
import { answeredInWords, cellsOf, tally, useHasProvince, useReportChange } from './queries'

export function SendButton({ id, page, saving }: { id: string; page: ReportPage; saving: boolean }) {
  const { t } = useWords()
  const api = useApi()
  const now = useNow()
  const send = useReportChange(id)
  const [opened, setOpened] = useState(false)
  const [final, setFinal] = useState(false)
  const { last, empty, register } = tally(page)
  const inWords = answeredInWords(page)
  const { disaster, to } = page.report
  const unsent = !useHasProvince() && disaster
  const name = t(unsent ? 'relief.keep' : 'reports.send')
  const close = () => {
    setOpened(false)
    send.reset()
  }
  return (
    <>
      <Button onClick={() => setOpened(true)}>{name}</Button>
      <FormDialog
        opened={opened}
        onClose={close}
        title={name}
        busy={saving || send.isPending}
        error={send.error}
        submitLabel={unsent ? name : t('reports.sendNow')}
        submitProps={{ 'data-autofocus': true, loading: saving }}
        cancelLabel={t('reports.back')}
        onSubmit={() => send.mutate(() => api.sendReport(id, page.version ?? '', final))}
      >
        <Differences page={page} />
        <Warnings page={page} />
        <Offers page={page} />
        {inWords.length > 0 && <Note tone="wait">{t('reports.inWords', { n: inWords.length, name: inWords[0] })}</Note>}
        {last > 0 && <Note tone="wait">{t('reports.stillLast', { n: last })}</Note>}
        {empty > 0 && !unsent && <Note tone="plain">{t('reports.stillEmpty', { n: empty })}</Note>}
        {!disaster && register > 0 && now !== null && officeDay(now) <= to && (
          <Note tone="plain">{t('reports.running')}</Note>
        )}
        <p>{t(unsent ? 'relief.keepHint' : 'reports.sendHint')}</p>
        {disaster && (
          <Checkbox
            label={t('reports.final')}
            checked={final}
            onChange={(event) => setFinal(event.currentTarget.checked)}
          />
        )}
      </FormDialog>
    </>
  )
}

/** The others are marked in the form, and come up as these are corrected. A province corrects none, and sees all. */
const findingsShown = 3

export function Warnings({ page }: { page: ReportPage }) {
  const { t, label } = useWords()
  const wrong = cellsOf(page).find(({ input }) => input?.fault !== undefined)?.input
  return (
    <>
      {wrong?.fault && (
        <Note tone="bad" alert title={wrong.name}>
          {label(wrong.fault)}
        </Note>
      )}
      {page.doubts && <Note tone="wait">{t('reports.doubts', { rows: page.doubts.join('; ') })}</Note>}
      {page.findings && (
        <Note tone="wait" title={t('reports.findings', { n: page.findings.length })}>
          {page.findings.slice(0, page.communes ? undefined : findingsShown).map(({ ref, name, says }) => (
            <p key={ref + name + says.en}>{`${name}: ${label(says)}.`}</p>
          ))}
        </Note>
      )}
      {page.fallen && <Note tone="wait">{t('reports.fallen', { rows: page.fallen.join('; ') })}</Note>}
      {!page.computable && <Note tone="plain">{t('reports.notComputed')}</Note>}
    </>
  )
}
