// Before a report goes, the officer is told what nobody has looked at.
import { Button, Checkbox } from '@mantine/core'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { officeDay, showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { DialogSubject } from '../../base/ui/Dialog'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Differences } from './Differences'
import {
  answeredInWords,
  cellsOf,
  tally,
  useReportChange,
  useUnsent,
  waitsForHamlets,
  withoutSpareRows,
} from './queries'
import { type ReportPage, reportsCalls } from './calls'
import { ShortNote } from '../dossiers/portal/ShortLists'
import { reportsTexts } from './texts'

export function SendButton({ id, page, saving }: { id: string; page: ReportPage; saving: boolean }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const now = useNow()
  const send = useReportChange(id)
  const [opened, setOpened] = useState(false)
  const [final, setFinal] = useState(false)
  const { last, empty, register } = tally(withoutSpareRows(page))
  const waiting = cellsOf(page).filter((cell) => waitsForHamlets(page, cell)).length
  const inWords = answeredInWords(page)
  const { disaster, own, to } = page.report
  const unsent = useUnsent(page.report)
  const name = t(unsent ? 'relief.keep' : 'reports.send')
  const close = () => {
    setOpened(false)
    send.reset()
  }
  return (
    <DialogSubject value={page.report.title}>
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
        <ShortNote sources={page.short_sources} />
        {disaster ? <OpenRanges page={page} /> : <Differences page={page} />}
        {page.hamlets?.is_new && <Note tone="wait">{t('reports.hamlets.news', { n: page.hamlets.cells.length })}</Note>}
        <WrongCell page={page} />
        <Warnings page={page} />
        {waiting > 0 && <Note tone="wait">{t('reports.hamlets.waiting', { n: waiting })}</Note>}
        {inWords.length > 0 && !own && (
          <Note tone="wait">{t('reports.inWords', { n: inWords.length, name: inWords[0] })}</Note>
        )}
        {last > 0 && !disaster && <Note tone="wait">{t('reports.stillLast', { n: last })}</Note>}
        {empty > 0 && !(unsent && disaster) && <Note tone="plain">{t('reports.stillEmpty', { n: empty })}</Note>}
        {!disaster && register > 0 && now !== null && officeDay(now) <= to && (
          <Note tone="plain">{t('reports.running')}</Note>
        )}
        <p>{t(own ? 'reports.own.keepHint' : unsent ? 'relief.keepHint' : 'reports.sendHint')}</p>
        {page.report.source && <p>{t('reports.own.goesWithSource')}</p>}
        {disaster && (
          <Checkbox
            label={t('reports.final')}
            checked={final}
            onChange={(event) => setFinal(event.currentTarget.checked)}
          />
        )}
      </FormDialog>
    </DialogSubject>
  )
}

function OpenRanges({ page }: { page: ReportPage }) {
  const { t } = useWords(reportsTexts)
  return cellsOf(page).map(({ ref, input }) => {
    const range = page.ranges?.find((one) => one.ref === ref)
    const difference = page.differences?.find((one) => one.ref === ref)
    if (!input || !(range ?? difference)) return null
    return (
      <p key={ref}>
        <b>
          {range
            ? t('reports.storm.sendsRange', { name: input.name, range: t('reports.storm.range', range) })
            : `${input.name}. ${t('reports.differences.willSend', { value: input.value })}`}
        </b>
      </p>
    )
  })
}

/** The others are marked in the form, and come up as these are corrected. A province corrects none, and sees all. */
const findingsShown = 3

/** With `atCells`, it leaves out what the cells themselves say. */
export function Warnings({ page, atCells = false }: { page: ReportPage; atCells?: boolean }) {
  const { t, label } = useWords(reportsTexts)
  const undated = page.unknown?.find(({ fact }) => fact === 'ending')
  return (
    <>
      {page.records_begin !== undefined && (
        <Note tone="wait">{t('reports.recordsBegin', { day: showDate(page.records_begin) })}</Note>
      )}
      <UnknownParts parts={page.unknown} untold={page.unknown_untold} />
      {page.doubts && (
        <Note tone="wait">
          <p>{t('reports.doubts', { rows: page.doubts.join('; ') })}</p>
          {undated && <p>{t('reports.undated', { n: undated.count })}</p>}
        </Note>
      )}
      {!atCells && page.findings && (
        <Note tone="wait" title={t('reports.findings', { n: page.findings.length })}>
          {page.findings.slice(0, page.communes ? undefined : findingsShown).map(({ ref, name, says }) => (
            <p key={ref + name + says.en}>{`${name}: ${label(says)}.`}</p>
          ))}
        </Note>
      )}
      {!atCells && page.fallen && <Note tone="wait">{t('reports.fallen', { rows: page.fallen.join('; ') })}</Note>}
      {!page.computable && <Note tone="plain">{t('reports.notComputed')}</Note>}
    </>
  )
}

/** The records that lack a fact, and how many communes' releases can't tell theirs. */
export function UnknownParts({ parts, untold }: { parts: ReportPage['unknown']; untold?: number | undefined }) {
  const { t, label } = useWords(reportsTexts)
  if (!parts && !untold) return null
  return (
    <Note tone="wait">
      {parts?.map(({ fact, says }) => (
        <p key={fact}>{label(says)}</p>
      ))}
      {untold && <p>{t('reports.unknownUntold', { n: untold })}</p>}
    </Note>
  )
}

/** What is wrong with the first cell that can't be read. */
export function WrongCell({ page }: { page: ReportPage }) {
  const { label } = useWords()
  const wrong = cellsOf(page).find(({ input }) => input?.fault !== undefined)?.input
  return (
    wrong?.fault && (
      <Note tone="bad" alert title={wrong.name}>
        {label(wrong.fault)}
      </Note>
    )
  )
}
