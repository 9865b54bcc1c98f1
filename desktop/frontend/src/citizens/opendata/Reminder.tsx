import { useRights } from '../../base/api/queries'
import { Link, paths } from '../../base/ui/router'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { useOpenData } from './queries'
import { openDataTexts } from './texts'

/** Tells a province's administrator on her first page that the open data is out of date. */
export function OpenDataReminder() {
  const { t } = useWords(openDataTexts)
  const { data } = useOpenData(useRights().may('manage'))
  if (data?.stale !== true) return null
  return (
    <Note tone="wait" title={t('openData.staleTitle')}>
      <Link to={paths.setting('openData')}>{t('openData.update')}</Link>
    </Note>
  )
}
