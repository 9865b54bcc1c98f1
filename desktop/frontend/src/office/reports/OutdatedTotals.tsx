// A correction after an approval stands on the province's first page, until the total is approved again.
import { useRights } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Link } from '../../base/ui/router'
import { useReports } from './queries'
import { reportsPaths } from './paths'
import { reportsTexts } from './texts'

export function OutdatedTotals() {
  const { t } = useWords(reportsTexts)
  const { data = [] } = useReports(useRights().may('read'))
  const outdated = data.filter(({ approval }) => approval === 'outdated')
  return (
    outdated.length > 0 && (
      <Note tone="wait" title={t('totals.approveAgain')}>
        {outdated.map(({ id, title }) => (
          <div key={id}>
            <Link to={reportsPaths.report(id)}>{title}</Link>
          </div>
        ))}
      </Note>
    )
  )
}
