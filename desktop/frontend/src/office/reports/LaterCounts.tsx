// What the registers say now, where that differs from what was counted when the report was sent.
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { againOf, withSeparators } from './queries'
import css from './reports.module.css'
import type { ReportPage } from './calls'
import { reportsTexts } from './texts'

export function LaterCounts({ page: { report, later, counted_otherwise: countedOtherwise } }: { page: ReportPage }) {
  const { t } = useWords(reportsTexts)
  if (countedOtherwise) return <Note tone="plain">{t('reports.later.otherwise')}</Note>
  if (!later) return null
  const title = t('reports.later.title', { n: later.length })
  return (
    <Note tone="wait" title={title}>
      <ul className={css.differences} tabIndex={0} aria-label={title}>
        {later.map(({ ref, name, counted, now }) => (
          <li key={ref}>
            {name}: {t('reports.later.counted', { value: withSeparators(counted) })},{' '}
            <b>{now === '' ? t('reports.later.gone') : t('reports.later.now', { value: withSeparators(now) })}</b>
          </li>
        ))}
      </ul>
      <p>{t('reports.later.advice', { button: t(againOf(report)) })}</p>
    </Note>
  )
}
