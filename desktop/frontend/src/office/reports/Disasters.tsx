// What an office is told about its own disaster reports: when the next is due, and what its households add up to.
import { usePathname } from 'wouter/use-browser-location'
import { useRights } from '../../base/api/queries'
import type { Report, ReportPage } from '../../base/api/reports'
import { useNow } from '../../base/api/useNow'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Alert } from '../../base/ui/alerts'
import { Note } from '../../base/ui/Note'
import { Link, paths } from '../../base/ui/router'
import { cellsOf, useHasProvince, useOwnDisasters, useReport } from './queries'
import css from './reports.module.css'

/** Stands above an officer's and a leader's first page until the disaster's last report. */
export function RunningDisasters() {
  const onFirstPage = /^\/(today.*|morning)?$/.test(usePathname())
  const running = useOwnDisasters()?.filter(({ due_ms: due }) => due > 0) ?? []
  if (!onFirstPage || running.length === 0) return null
  return (
    <Alert tone="wait" urgency="report">
      {running.map((report) => (
        <Running key={report.id} report={report} />
      ))}
    </Alert>
  )
}

function Running({ report: { id, title, due_ms: due, sent_ms: sent } }: { report: Report }) {
  const { t } = useWords()
  const page = useReport(id, {}).data
  const seen = page?.acknowledgement
  const late = due < (useNow() ?? 0)
  const joined = useHasProvince()
  const when = t(late ? 'reports.overdue' : 'reports.due', { at: showMoment(due) })
  return (
    <p>
      <Link to={paths.report(id)}>{title}</Link>: <b>{t(sent > 0 ? 'relief.nextDue' : 'relief.firstDue', { when })}</b>{' '}
      {joined && seen?.waiting === true && t('reports.emergency.waiting')}
      {seen?.waiting === false &&
        t('reports.emergency.acknowledged', { by: seen.by, at: showMoment(seen.at_ms ?? 0) })}{' '}
      {hasUnreported(page) && <b>{t('relief.unreported')}</b>}
    </p>
  )
}

/** The built-in form's cells for the dead and the missing. */
const casualtyCells = ['D8', 'D9']

const hasUnreported = (page: ReportPage | undefined) =>
  page?.report.households === true &&
  cellsOf(page).some(
    ({ ref, input }) => casualtyCells.includes(ref) && Number(input?.counted) > (Number(input?.last) || 0),
  )

/** The list of households alerts nobody, so an officer who enters a death there is led to the report. */
export function Unreported({ id }: { id: string }) {
  const { t } = useWords()
  if (!hasUnreported(useReport(id, {}).data)) return null
  return (
    <Note tone="bad">
      <Link to={paths.report(id)}>{t('relief.unreported')}</Link>
    </Note>
  )
}

/** The cells in which the list of affected households has another number than the draft or the sent report. */
export function Offers({ page, onTake }: { page: ReportPage; onTake?: ((ref: string) => void) | undefined }) {
  const { t } = useWords()
  const { may } = useRights()
  const offers = cellsOf(page).flatMap(({ ref, input }) =>
    input?.counted !== undefined && input.counted !== input.value ? [{ ...input, ref }] : [],
  )
  if (!page.report.households || offers.length === 0) return null
  return (
    <Note tone="wait" title={t('relief.offers')}>
      {offers.map(({ ref, name, value, counted }) => (
        <p key={ref} data-offer={ref}>
          {t('relief.offer', { name, value: value || t('reports.differences.empty'), counted })}{' '}
          {onTake && (
            <button type="button" className={css.link} onClick={() => onTake(ref)}>
              {t('relief.take', { counted })}
            </button>
          )}
        </p>
      ))}
      {!page.editing && may('write') && <p>{t('relief.offersHint', { button: t('reports.next') })}</p>}
    </Note>
  )
}
