// One report: an office checks it, and sends or prints it; the province sees the total, or one commune's answer.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { Redirect } from 'wouter'
import { useSearch } from 'wouter/use-browser-location'
import { folded } from '../../base/format/fold'
import { useApi, useRights } from '../../base/api/queries'
import { Link, navigate, paths } from '../../base/ui/router'
import { officeDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { PeriodPicker } from '../overview/PeriodPicker'
import { around, showPeriod } from '../overview/periods'
import { useNow } from '../../base/api/useNow'
import { useSeat } from '../../base/api/seat'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Signers } from '../../base/ui/Paper'
import { answerAddress } from './address'
import { CellCard, Sendings } from './cards'
import { Cautions, paperFootnote } from './Cautions'
import { CellDoubts } from './CellDoubts'
import { Facts } from './Facts'
import { FilingCard } from './Filing'
import { AskHamlets, HamletAnswers } from './Hamlets'
import { OfficeStep } from './NextStep'
import { OwnActions } from './OwnForms'
import { periodicId, periodicKindOf, type PeriodicKind } from './periodic'
import { againOf, cellsOf, tally, useDownload, useReport, useReportChange } from './queries'
import css from './reports.module.css'
import { SendButton, Warnings, WrongCell } from './SendButton'
import { Sheets } from './Sheets'
import { TakeWorkbook } from './TakeWorkbook'
import { TotalLegend } from './TotalNotes'
import { TotalPage } from './TotalPage'
import { Withheld, WithoutTotal } from './Withheld'
import { type Report, type ReportCell, type ReportChange, type ReportPage, type Which, reportsCalls } from './calls'
import { reportsPaths } from './paths'
import { reliefTexts } from './relief/texts'
import { reportsTexts } from './texts'

export function OneReport({ id }: { id: string }) {
  const { t } = useWords(reliefTexts, reportsTexts)
  const api = useApi(reportsCalls)
  const province = useSeat() === 'province'
  const address = new URLSearchParams(useSearch())
  // She hasn't chosen this month, so it gives way to the first one with records.
  const opening = address.has('opening')
  const commune = address.get('commune') ?? undefined
  const sending = Number(address.get('sending')) || undefined
  const which: Which = { ...(commune && { commune }), ...(sending && { sending }) }
  const [chosen, setChosen] = useState<string | null>(null)
  const { data: page, error, isPlaceholderData } = useReport(id, which)
  const change = useReportChange(id)
  const download = useDownload(id, which)
  const current = Object.keys(which).length === 0
  const writes = useRights().may('write') && current
  // The total and an answer have different layouts, so neither stands in for the other.
  if (page === undefined || (province && isPlaceholderData && !sending))
    return <Page title={t('reports.title')}>{error === null ? <Reading /> : <ProblemNote error={error} />}</Page>
  if (province && current) return <TotalPage id={id} page={page} error={error} />
  const { report, editing, disaster } = page
  const counts = tally(page)
  const cells = cellsOf(page)
  const marked = [...(page.findings ?? []), ...(page.later ?? []), ...(page.differences ?? [])]
  const failure = download.error ?? error
  const types = editing && writes
  const fill = (body: ReportChange) => change.mutate(() => api.fillReport(id, body))
  const onReset = types ? (reset: string) => fill({ reset }) : undefined
  const chosenCell = cells.find(({ ref }) => ref === chosen)
  const kind = periodicKindOf(id)
  if (kind && opening && page.records_begin !== undefined)
    return <Redirect replace to={reportsPaths.report(periodicId(kind, around(page.records_begin, 'month')))} />
  // A periodic report begins with the office's name, its title and its period.
  const repeatsHeading = (row: ReportCell[]) =>
    page.blocks[0]?.boxed === false &&
    page.blocks[0].rows.some((line) => line.cells === row) &&
    row.every(({ text, input }) => !input && (kind !== undefined || folded(text) === folded(report.title)))
  const lead = kind ? (
    <PeriodicFacts kind={kind} report={report} />
  ) : (
    <Facts report={report}>
      {editing && !report.disaster && counts.register > 0 && (
        <span>{t('reports.filled', { n: counts.register, of: counts.all })}</span>
      )}
      {report.source && (
        <Link to={paths.record(report.source.collection, report.source.record)}>{t('reports.own.source')}</Link>
      )}
      {page.coverage && page.coverage.asked > 0 && <span>{t('reports.centre.coverage', page.coverage)}</span>}
    </Facts>
  )
  const actions = kind ? (
    <>
      <ChoosePeriod kind={kind} report={report} />
      <Button
        variant="default"
        loading={download.isPending}
        onClick={() => download.mutate(`${report.title} ${report.from} ${report.to}`)}
      >
        {t('reports.periodic.excel')}
      </Button>
      <Button onClick={() => window.print()}>{t('reports.periodic.print')}</Button>
    </>
  ) : (
    <>
      {!current && (
        <Button variant="subtle" onClick={() => navigate(reportsPaths.report(id))}>
          {t(province ? 'reports.toTotal' : 'reports.current')}
        </Button>
      )}
      <Button variant="default" loading={download.isPending} onClick={() => download.mutate(report.title)}>
        {t(report.own && !editing ? 'reports.own.download' : 'reports.excel')}
      </Button>
      {report.disaster && !editing && (
        <Button variant="default" onClick={() => window.print()}>
          {t('reports.periodic.print')}
        </Button>
      )}
      {report.households && !province && (
        <Button variant="default" onClick={() => navigate(reportsPaths.relief(id))}>
          {t('relief.title')}
        </Button>
      )}
      {writes && <OfficeActions id={id} page={page} change={change} />}
      {writes && report.own && <OwnActions report={report} editing={editing} change={change} />}
    </>
  )
  return (
    <Page
      title={report.title}
      lead={lead}
      actions={actions}
      back={kind && { to: reportsPaths.reports, label: t('reports.title') }}
      width="full"
      className={css.page}
      data-periodic={kind}
      data-disaster={report.disaster || undefined}
    >
      {editing && !report.disaster && (
        <ul className={css.legend}>
          {counts.register > 0 && <li data-look="register">{t('reports.keyRegister')}</li>}
          {!kind && <li data-look="last">{t(counts.last > 0 ? 'reports.keyLast' : 'reports.keyHand')}</li>}
          <li data-look="typed">{t('reports.keyTyped')}</li>
          <li data-look="sum">{t('reports.keySum')}</li>
        </ul>
      )}
      {change.isError && <ProblemNote error={change.error} title={t('problem.notSaved')} />}
      {failure !== null && <ProblemNote error={failure} />}
      {page.hamlets && <HamletAnswers id={id} offer={page.hamlets} writes={writes} />}
      <Cautions page={page} writes={writes}>
        {disaster && writes && (
          <OfficeStep page={page} disaster={disaster} onTakeList={() => fill({ take_list: true })} />
        )}
      </Cautions>
      <div>
        <Sheets
          blocks={page.blocks}
          notes={page.footnotes}
          footnote={paperFootnote(page, t)}
          chosen={chosen}
          marked={marked.map(({ ref }) => ref)}
          ranges={page.ranges}
          paperOnly={(row) =>
            repeatsHeading(row) || (report.households === true && !editing && !province && isUnanswered(row))
          }
          below={(cell) =>
            report.disaster && <CellDoubts page={page} cell={cell} onChange={writes ? fill : undefined} />
          }
          onChoose={setChosen}
          onType={types ? (typed) => change.mutateAsync(() => api.fillReport(id, { cells: typed })) : undefined}
        />
        <aside className={css.atFoot}>
          {!report.disaster && <WrongCell page={page} />}
          {(report.disaster ? chosenCell?.input?.counts : cells.some(({ input }) => input !== undefined)) && (
            <CellCard id={id} cell={chosenCell} showsLast={editing || !report.disaster} onReset={onReset} />
          )}
        </aside>
      </div>
      <div className={css.cards}>
        <Warnings page={page} atCells={report.disaster} />
        {disaster && report.households && <FilingCard disaster={disaster} writes={writes} />}
        <Sendings page={page} shown={which.sending} onOpen={(n) => navigate(answerAddress(id, commune, n))} />
        <TotalLegend page={page} />
        <WithoutTotal parts={page.without_total} />
        <Withheld parts={page.withheld} />
      </div>
      {report.households && !province && <Signers titles={['Người lập biểu', 'Chủ tịch UBND']} />}
    </Page>
  )
}

/** A row of the built-in disaster form has its serial, name and unit, and then the answers. "x" crosses a cell out. */
const isUnanswered = (cells: ReportCell[]) =>
  cells.length > 3 && cells.slice(3).every(({ text, input }) => !input && ['', 'x'].includes(text))

type PeriodicProps = { kind: PeriodicKind; report: Report }

function PeriodicFacts({ kind, report }: PeriodicProps) {
  const { t } = useWords(reportsTexts)
  const now = useNow()
  return (
    <p className={css.facts}>
      <span>{showPeriod(report)}</span>
      {now !== null && report.to >= officeDay(now) && <b>{t('reports.periodic.running')}</b>}
      {kind === 'dossiers' && <span>{t('reports.periodic.compare')}</span>}
    </p>
  )
}

function ChoosePeriod({ kind, report }: PeriodicProps) {
  const now = useNow()
  const open = ({ period = '' }) => {
    const [from = '', to = ''] = period.split('..')
    navigate(reportsPaths.report(periodicId(kind, { from, to })), { replace: true })
  }
  return now !== null && <PeriodPicker period={report} asOfMs={now} ask={open} />
}

type Actions = { id: string; page: ReportPage; change: ReturnType<typeof useReportChange> }

function OfficeActions({ id, page, change }: Actions) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  if (!page.editing)
    return (
      <Button
        variant={page.report.own ? 'default' : 'filled'}
        onClick={() => change.mutate(() => api.fillReport(id, {}))}
      >
        {t(page.report.disaster ? 'reports.next' : againOf(page.report))}
      </Button>
    )
  return (
    <>
      <AskHamlets report={page.report} />
      <TakeWorkbook id={id} change={change} />
      <SendButton id={id} page={page} saving={change.isPending} />
    </>
  )
}
