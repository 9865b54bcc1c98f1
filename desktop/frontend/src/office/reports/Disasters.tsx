// What an office is told about its own disaster reports: when the next is due, and what is still unreported.
import { usePathname } from 'wouter/use-browser-location'
import { useNow } from '../../base/api/useNow'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Alert } from '../../base/ui/alerts'
import { Note } from '../../base/ui/Note'
import { Link } from '../../base/ui/router'
import { useHasProvince, useOwnDisasters, useReport } from './queries'
import type { Report } from './calls'
import { reportsPaths } from './paths'
import { reportsFirstTexts } from './texts.first'

/** Stands above an officer's and a leader's first page until the disaster's last report. */
export function RunningDisasters() {
  const onFirstPage = /^\/(today.*|morning|approvals|inbox)?$/.test(usePathname())
  const running = useOwnDisasters()?.filter(({ due_ms: due }) => due > 0) ?? []
  return onFirstPage && running.map((report) => <Running key={report.id} report={report} />)
}

function Running({ report: { id, title, due_ms: due, sent_ms: sent } }: { report: Report }) {
  const { t } = useWords(reportsFirstTexts)
  const page = useReport(id, {}).data
  const seen = page?.acknowledgement
  const late = due < (useNow() ?? 0)
  const joined = useHasProvince()
  const when = t(late ? 'reports.overdue' : 'reports.due', { at: showMoment(due) })
  const hasUnseenCasualties = seen?.waiting === true || page?.disaster?.unreported === true
  return (
    <Alert tone="wait" urgency={hasUnseenCasualties ? 'disaster' : 'report'}>
      <p>
        <Link to={reportsPaths.report(id)}>{title}</Link>:{' '}
        <b>{t(sent > 0 ? 'relief.nextDue' : 'relief.firstDue', { when })}</b>{' '}
        {joined && seen?.waiting === true && t('reports.emergency.waiting')}
        {seen?.waiting === false &&
          t('reports.emergency.acknowledged', { by: seen.by, at: showMoment(seen.at_ms ?? 0) })}{' '}
        {page?.disaster?.unreported && <b>{t('relief.unreported')}</b>}
      </p>
    </Alert>
  )
}

/** Until its numbers were sent, the list alerts nobody. So an officer who enters a death is led to the report. */
export function Unreported({ id }: { id: string }) {
  const { t } = useWords(reportsFirstTexts)
  const { unreported, list_differs: differs } = useReport(id, {}).data?.disaster ?? {}
  if (!unreported && !differs) return null
  return (
    <Note tone={unreported ? 'bad' : 'wait'}>
      <Link to={reportsPaths.report(id)}>{t(unreported ? 'relief.unreported' : 'relief.outdated')}</Link>
    </Note>
  )
}
