// A report at a province or the centre: its total, and beside it who needs attention.
import { Button } from '@mantine/core'
import { useRights, useApi } from '../../base/api/queries'
import { folded } from '../../base/format/fold'
import { useWords } from '../../base/i18n'
import { Beside } from '../../base/ui/Beside'
import { MoreMenu } from '../../base/ui/MoreMenu'
import { Note } from '../../base/ui/Note'
import { useNotice } from '../../base/ui/notices'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { useAtCentre } from '../../feature/network/level'
import { DeliveriesButton } from '../../server/centre/relay/Deliveries'
import { showPeriod } from '../overview/periods'
import { Approval } from './Approval'
import { Cautions, paperFootnote } from './Cautions'
import { CellDoubts } from './CellDoubts'
import { CentreNotice } from './CentreNotice'
import { Deadline, Facts } from './Facts'
import { FilingCard } from './Filing'
import { ServerStep, TollLine } from './NextStep'
import { useDownload, useReportChange } from './queries'
import css from './reports.module.css'
import { Warnings } from './SendButton'
import { Senders } from './Senders'
import { Sheets } from './Sheets'
import { HowAdded, TotalLegend } from './TotalNotes'
import { type ReportCell, type ReportPage, reportsCalls } from './calls'
import { reportsTexts } from './texts'

/** `error` is that of the latest attempt to read the page again. */
export function TotalPage({ id, page, error }: { id: string; page: ReportPage; error: unknown }) {
  const { t, label } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const say = useNotice()
  const atCentre = useAtCentre()
  const writes = useRights().may('write')
  const change = useReportChange(id)
  const download = useDownload(id, {})
  const { report, disaster } = page
  const failure = download.error ?? error
  const reminds = writes && report.missing > 0
  const merges = disaster?.near !== undefined
  // A province that has sent a total may still be collecting from its communes.
  const closes = writes && (atCentre || report.closed || report.due_ms > 0)
  const close = {
    label: t(report.closed ? 'reports.reopen' : 'reports.close'),
    run: () => change.mutate(() => api.closeReport(id, !report.closed)),
  }
  const print = { label: t('reports.periodic.print'), run: () => window.print() }
  const actions = (
    <>
      {atCentre && <DeliveriesButton id={`report/${id}`} title={report.title} />}
      <Button variant="default" loading={download.isPending} onClick={() => download.mutate(report.title)}>
        {t('reports.totalExcel')}
      </Button>
      <MoreMenu actions={[...(report.disaster ? [print] : []), ...(closes ? [close] : [])]} />
      {reminds && (
        <Button
          variant={merges ? 'default' : 'filled'}
          loading={change.isPending}
          onClick={() => change.mutate(() => api.remindReport(id), { onSuccess: () => say(t('reports.remindDone')) })}
        >
          {t('reports.remind', { n: report.missing })}
        </Button>
      )}
    </>
  )
  const aside = (
    <div className={css.besideTotal}>
      {disaster && !atCentre && <CentreNotice id={report.id} writes={writes} />}
      {report.from_centre && <Approval id={id} quiet={reminds || merges} />}
      <Senders id={id} page={page} />
      {disaster && report.households && <FilingCard disaster={disaster} writes={writes} />}
    </div>
  )
  return (
    <Page
      title={report.title}
      marks={<Deadline report={report} />}
      actions={actions}
      width="full"
      className={`${css.page} ${css.total}`}
      data-disaster={report.disaster || undefined}
    >
      <Beside aside={aside}>
        <div className={css.totalHead}>
          <h2>{t('reports.whole')}</h2>
          <Facts report={report} withDeadline={false}>
            {page.coverage && page.coverage.asked > 0 && <span>{t('reports.centre.national', page.coverage)}</span>}
            {!report.disaster && Boolean(report.from) && <span>{showPeriod(report)}</span>}
          </Facts>
          <HowAdded id={id} page={page} writes={writes} />
        </div>
        {change.isError && <ProblemNote error={change.error} title={t('problem.notSaved')} />}
        {failure !== null && <ProblemNote error={failure} />}
        {page.no_total && <Note tone="wait">{label(page.no_total)}</Note>}
        {disaster && <TollLine disaster={disaster} />}
        <Cautions page={page} writes={writes}>
          {disaster && <ServerStep page={page} disaster={disaster} writes={writes} />}
        </Cautions>
        <Sheets
          blocks={page.blocks}
          notes={page.footnotes}
          footnote={paperFootnote(page, t)}
          chosen={null}
          marked={page.findings?.map(({ ref }) => ref)}
          ranges={page.ranges}
          paperOnly={(row) => isLetterhead(page, row) || isBlankEnding(page, row)}
          below={(cell) => report.disaster && <CellDoubts page={page} cell={cell} onChange={undefined} />}
          onChoose={() => undefined}
        />
        <div className={css.belowTotal}>
          <TotalLegend page={page} />
          <Warnings page={page} atCells={report.disaster} />
        </div>
      </Beside>
    </Page>
  )
}

/** The lines above the first table that repeat the page's heading. A unit or a table's numbered caption isn't one. */
function isLetterhead({ blocks: [first], report }: ReportPage, row: ReportCell[]): boolean {
  const repeats = ({ text }: ReportCell) =>
    folded(text) === folded(report.title) ||
    /^Từ ngày [\d/]+ đến ngày [\d/]+$/.test(text) ||
    (/\p{Lu}{2}/u.test(text) && !/\p{Ll}|:|ĐƠN VỊ TÍNH|ĐVT|^[\dIVX]+[.)]/u.test(text))
  return first?.boxed === false && first.rows.some(({ cells }) => cells === row) && row.every(repeats)
}

/** One of the form's last lines that only label a blank, such as a rate or a remark, which a total leaves empty. */
function isBlankEnding({ blocks }: ReportPage, row: ReportCell[]): boolean {
  const last = blocks.at(-1)
  if (last?.boxed !== false) return false
  const at = last.rows.findIndex(({ cells }) => cells === row)
  return at >= 0 && last.rows.slice(at).every(({ cells }) => cells.every(({ text }) => /(^|:)\s*$/.test(text)))
}
