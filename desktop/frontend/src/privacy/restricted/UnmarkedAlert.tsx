// An office whose machines all store complaints readable is asked for its machine, until it has marked one.
import { useQuery } from '@tanstack/react-query'
import { readsSettings } from '../../base/api/changes'
import { useApi, useAtProvince, useRights } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Alert } from '../../base/ui/alerts'
import { Link, paths } from '../../base/ui/router'
import { restrictedCalls } from './calls'
import { restrictedFirstTexts } from './texts.first'

export function UnmarkedAlert() {
  const { t } = useWords(restrictedFirstTexts)
  const { may, leads } = useRights()
  const enabled = !useAtProvince() && (may('manage') || leads)
  const queryFn = useApi(restrictedCalls).markingNeed
  const need = useQuery({ queryKey: ['restricted', 'need'], queryFn, enabled, ...readsSettings }).data
  if (need?.unmarked !== true) return null
  return (
    <Alert tone="wait">
      <p>
        {t('restricted.ask')}{' '}
        {may('manage') ? (
          <Link to={paths.setting('restricted')}>{t('restricted.askOpen')}</Link>
        ) : (
          t('restricted.askAdministrator')
        )}
      </p>
    </Alert>
  )
}
