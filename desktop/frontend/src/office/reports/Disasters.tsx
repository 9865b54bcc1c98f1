// What an office is told about its own disaster reports: when the next is due, and what its households add up to.
import { usePathname } from 'wouter/use-browser-location'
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
  const seen = useReport(id, {}).data?.acknowledgement
  const late = due < (useNow() ?? 0)
  const joined = useHasProvince()
  const when = t(late ? 'reports.overdue' : 'reports.due', { at: showMoment(due) })
  return (
    <p>
      <Link to={paths.report(id)}>{title}</Link>: <b>{t(sent > 0 ? 'relief.nextDue' : 'relief.firstDue', { when })}</b>{' '}
      {joined && seen?.waiting === true && t('reports.emergency.waiting')}
      {seen?.waiting === false && t('reports.emergency.acknowledged', { by: seen.by, at: showMoment(seen.at_ms ?? 0) })}
    </p>
  )
}

/** The cells in which the list of affected households has another number than the draft. */
export function Offers({ page, onTake }: { page: ReportPage; onTake?: ((ref: string) => void) | undefined }) {
  const { t } = useWords()
  const offers = cellsOf(page).flatMap(({ ref, input }) =>
    input?.counted !== undefined && input.counted !== input.value ? [{ ...input, ref }] : [],
  )
  if (!page.editing || !page.report.households || offers.length === 0) return null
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
    </Note>
  )
}
