import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import type { ReportPage } from './calls'
import { reportsTexts } from './texts'

const namesShown = 4

/** The parts of a form that never leave a province. */
export function Withheld({ parts, asking = false }: { parts: ReportPage['withheld']; asking?: boolean }) {
  const { t } = useWords(reportsTexts)
  if (!parts) return null
  return (
    <Note tone={asking ? 'wait' : 'plain'} title={t('reports.centre.withheld')}>
      <Reasons parts={parts} />
      {asking && <p>{t('reports.centre.withheldHint')}</p>}
    </Note>
  )
}

/** The formulas for which a total shows nothing. */
export function WithoutTotal({ parts }: { parts: ReportPage['without_total'] }) {
  const { t } = useWords(reportsTexts)
  if (!parts) return null
  return (
    <Note tone="plain" title={t('totals.without')}>
      <Reasons parts={parts} />
    </Note>
  )
}

function Reasons({ parts }: { parts: NonNullable<ReportPage['withheld']> }) {
  const { t, label } = useWords(reportsTexts)
  return parts.map(({ why, names }) => (
    <div key={why.en}>
      <b>{label(why)}:</b> {names.slice(0, namesShown).join('; ')}
      {names.length > namesShown && (
        <details>
          <summary>{t('reports.centre.more', { n: names.length - namesShown })}</summary>
          {names.slice(namesShown).join('; ')}
        </details>
      )}
    </div>
  ))
}
