// One report: an office checks it, and sends or prints it; the province sees the total and who is missing.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Redirect } from 'wouter'
import { useSearch } from 'wouter/use-browser-location'
import { folded } from '../../base/format/fold'
import { useApi, useRights } from '../../base/api/queries'
import { useNotice } from '../../base/ui/notices'
import { navigate } from '../../base/ui/router'
import { officeDay } from '../../base/format/time'
import { Unheard } from '../../feature/network/Unheard'
import { useWords } from '../../base/i18n'
import { PeriodPicker } from '../overview/PeriodPicker'
import { around, showPeriod } from '../overview/periods'
import { useNow } from '../../base/api/useNow'
import { useSeat } from '../../base/api/seat'
import { Note } from '../../base/ui/Note'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { saveFile } from '../../base/ui/saveFile'
import { useAtCentre } from '../../feature/network/level'
import { DeliveriesButton } from '../../server/relay/Deliveries'
import { Signers } from './relief/ReliefSheets'
import { Approval } from './Approval'
import { CellCard, Communes, Sendings } from './cards'
import { CellDoubts } from './CellDoubts'
import { CentreNotice } from './CentreNotice'
import { Differences } from './Differences'
import { Acknowledgement } from '../../server/emergencies/Emergencies'
import { Facts } from './Facts'
import { FilingCard } from './Filing'
import { LaterCounts } from './LaterCounts'
import { OfficeStep, ServerStep, TollLine } from './NextStep'
import { periodicId, periodicKindOf, type PeriodicKind } from './periodic'
import { cellsOf, tally, useReport, useReportChange } from './queries'
import css from './reports.module.css'
import { SendButton, Warnings, WrongCell } from './SendButton'
import { ShortSources } from './ShortSources'
import { Sheets } from './Sheets'
import { TakeWorkbook } from './TakeWorkbook'
import { TotalNotes } from './TotalNotes'
import { Withheld } from './Withheld'
import { type Report, type ReportCell, type ReportChange, type ReportPage, type Which, reportsCalls } from './calls'
import { reportsPaths } from './paths'
import { overviewTexts } from '../overview/texts'
import { reliefTexts } from './relief/texts'
import { reportsTexts } from './texts'

export function OneReport({ id }: { id: string }) {
  const { t, label } = useWords(overviewTexts, reliefTexts, reportsTexts)
  const api = useApi(reportsCalls)
  const province = useSeat() === 'province'
  const atCentre = useAtCentre()
  // She hasn't chosen this month, so it gives way to the first one with records.
  const opening = new URLSearchParams(useSearch()).has('opening')
  const [which, setWhich] = useState<Which>({})
  const [chosen, setChosen] = useState<string | null>(null)
  const { data: page, error } = useReport(id, which)
  const change = useReportChange(id)
  const download = useMutation({
    scope: { id },
    mutationFn: async (name: string) => saveFile(await api.reportWorkbook(id, which), `${name.slice(0, 100)}.xlsx`),
  })
  const current = Object.keys(which).length === 0
  const writes = useRights().may('write') && current
  if (page === undefined)
    return <Page title={t('reports.title')}>{error === null ? <Reading /> : <ProblemNote error={error} />}</Page>
  const { report, editing, disaster } = page
  const counts = tally(page)
  const cells = cellsOf(page)
  const combined = (page.communes ?? []).filter(({ merged }) => merged).map(({ name }) => name)
  const footnotes = [
    page.ranges && t('reports.storm.rangeOnPaper', { lng: 'vi' }),
    page.differences && t('reports.differences.title', { n: page.differences.length, lng: 'vi' }),
    combined.length > 0 && t('reports.mergedIn', { communes: combined.join(', '), lng: 'vi' }),
  ]
  const marked = [...(page.findings ?? []), ...(page.later ?? []), ...(page.communes ? [] : (page.differences ?? []))]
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
      {page.coverage && page.coverage.asked > 0 && (
        <span>{t(current ? 'reports.centre.national' : 'reports.centre.coverage', page.coverage)}</span>
      )}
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
      {atCentre && current && <DeliveriesButton id={`report/${id}`} title={report.title} />}
      {!current && (
        <Button variant="subtle" onClick={() => setWhich({})}>
          {t(province ? 'reports.toTotal' : 'reports.current')}
        </Button>
      )}
      <Button variant="default" loading={download.isPending} onClick={() => download.mutate(report.title)}>
        {t(province && current ? 'reports.totalExcel' : 'reports.excel')}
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
      {writes &&
        (province ? (
          <ProvinceActions id={id} page={page} change={change} />
        ) : (
          <OfficeActions id={id} page={page} change={change} />
        ))}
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
      {page.no_total && <Note tone="wait">{label(page.no_total)}</Note>}
      {disaster && province && <TollLine disaster={disaster} />}
      <div className={css.onScreen}>
        {disaster && province && <ServerStep page={page} disaster={disaster} writes={writes} />}
        {disaster && !province && writes && (
          <OfficeStep page={page} disaster={disaster} onTakeList={() => fill({ take_list: true })} />
        )}
        <Acknowledgement page={page} />
        <Unheard title={t('reports.unheard')} machines={page.unheard ?? []} />
        {page.merged && !(disaster && writes) && <Note tone="plain">{t('reports.merged')}</Note>}
        {combined.length > 0 && (
          <p className={css.caution}>{t('reports.mergedIn', { communes: combined.join(', ') })}</p>
        )}
        {!report.disaster && <Differences page={page} />}
        <LaterCounts page={page} />
        <ShortSources page={page} />
        {page.left_out !== undefined && (
          <p className={css.caution}>
            {t(page.editing ? 'reports.leftOut' : 'reports.sentLeftOut', { n: page.left_out })}
          </p>
        )}
      </div>
      {page.undecided !== undefined && (
        <p className={css.facts}>
          {t(page.editing ? 'figures.reach.undecided' : 'reports.undecided', { n: page.undecided })}
        </p>
      )}
      <div className={css.cards}>
        {disaster && province && !atCentre && <CentreNotice id={report.id} writes={writes} />}
        {province && current && report.from_centre && <Approval id={id} />}
        <TotalNotes id={id} page={page} writes={writes} />
      </div>
      <div>
        <Sheets
          blocks={page.blocks}
          notes={page.footnotes}
          footnote={footnotes.filter(Boolean).join('. ')}
          chosen={chosen}
          marked={marked.map(({ ref }) => ref)}
          ranges={page.ranges}
          paperOnly={(row) =>
            repeatsHeading(row) || (report.households === true && !editing && !province && isUnanswered(row))
          }
          below={(cell) =>
            report.disaster && <CellDoubts page={page} cell={cell} onChange={writes && !province ? fill : undefined} />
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
        {cells.some(({ text }) => text.startsWith('≥ ')) && <Note tone="plain">{t('reports.atLeast')}</Note>}
        {disaster && report.households && <FilingCard disaster={disaster} writes={writes} />}
        <Sendings page={page} shown={which.sending} onOpen={(sending) => setWhich({ ...which, sending })} />
        <Communes page={page} onOpen={(commune) => setWhich({ commune })} />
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
      <Button onClick={() => change.mutate(() => api.fillReport(id, {}))}>
        {t(page.report.disaster ? 'reports.next' : 'reports.again')}
      </Button>
    )
  return (
    <>
      <TakeWorkbook id={id} change={change} />
      <SendButton id={id} page={page} saving={change.isPending} />
    </>
  )
}

function ProvinceActions({ id, page: { report }, change }: Actions) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const say = useNotice()
  // A province that has sent a total may still be collecting from its communes.
  const atCentre = useAtCentre()
  return (
    <>
      {(atCentre || report.closed || report.due_ms > 0) && (
        <Button variant="default" onClick={() => change.mutate(() => api.closeReport(id, !report.closed))}>
          {t(report.closed ? 'reports.reopen' : 'reports.close')}
        </Button>
      )}
      {report.missing > 0 && (
        <Button
          loading={change.isPending}
          onClick={() => change.mutate(() => api.remindReport(id), { onSuccess: () => say(t('reports.remindDone')) })}
        >
          {t('reports.remind', { n: report.missing })}
        </Button>
      )}
    </>
  )
}
