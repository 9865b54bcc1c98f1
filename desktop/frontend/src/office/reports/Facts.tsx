import type { ReactNode } from 'react'
import { capital } from '../../base/format/text'
import { showDay, showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { useSeat } from '../../base/api/seat'
import { Chip } from '../../base/ui/Chip'
import { useRollbackDoubt } from '../../machine/recovery/rollback/useRollback'
import { useUnsent } from './queries'
import css from './reports.module.css'
import type { Report } from './calls'
import { directivesTexts } from '../directives/texts'
import { reportsTexts } from './texts'

type Props = { report: Report; withDeadline?: boolean; withCount?: boolean; children?: ReactNode }

/** One line on how a report stands. */
export function Facts({ report, withDeadline = true, withCount = true, children }: Props) {
  const { t } = useWords(directivesTexts, reportsTexts)
  const province = useSeat() === 'province'
  const unsent = useUnsent(report)
  const doubt = useRollbackDoubt()
  const late = report.due_ms < (useNow() ?? 0)
  return (
    <p className={css.facts}>
      <span>
        {report.asked_ms === 0
          ? t('reports.unasked')
          : t(report.own ? 'reports.own.made' : 'reports.asked', { day: showDay(report.asked_ms) })}
      </span>
      {report.from_centre && <span>{t('relay.origin')}</span>}
      {!province && report.sent_ms > 0 && (
        <span>{t(unsent ? 'relief.keptAt' : 'reports.sentAt', { at: showMoment(report.sent_ms) })}</span>
      )}
      {report.hamlet_news && <b>{t('reports.hamlets.listed')}</b>}
      {withDeadline && report.due_ms > 0 && (
        <b data-late={late}>{t(late ? 'reports.overdue' : 'reports.due', { at: showMoment(report.due_ms) })}</b>
      )}
      {!province && report.reminded_ms > 0 && (
        <b data-late>{t('reports.reminded', { at: showMoment(report.reminded_ms) })}</b>
      )}
      {province && withCount && <span>{t('reports.answered', { n: report.answered, of: report.communes })}</span>}
      {doubt && <b data-late>{doubt}</b>}
      {withDeadline && report.closed && <span>{t(report.own ? 'reports.own.removed' : 'reports.closed')}</span>}
      {children}
    </p>
  )
}

export function Deadline({ report: { closed, due_ms: due } }: { report: Report }) {
  const { t } = useWords(reportsTexts)
  const late = due < (useNow() ?? 0)
  if (closed) return <Chip tone="plain">{capital(t('reports.closed'))}</Chip>
  const text = t(late ? 'reports.overdue' : 'reports.due', { at: `${showMoment(due).slice(-5)}, ${showDay(due)}` })
  return due > 0 && <Chip tone={late ? 'bad' : 'wait'}>{capital(text)}</Chip>
}
