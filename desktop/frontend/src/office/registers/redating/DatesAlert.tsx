// Leads a leader to the dates that wait for her. The list has no entry in the menu, since it is nearly always empty.
import { useQuery } from '@tanstack/react-query'
import { usePathname } from 'wouter/use-browser-location'
import { useApi, useNode, useRights } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { Link } from '../../../base/ui/router'
import { redatingCalls } from './calls'
import { redatingPaths } from './paths'
import { redatingFirstTexts } from './texts.first'

export function DatesAlert() {
  const { t } = useWords(redatingFirstTexts)
  const role = useNode().data?.role
  const mayRead = useRights().may('read')
  const pathname = usePathname()
  const { data } = useQuery({
    queryKey: ['redating', 'waiting'],
    queryFn: useApi(redatingCalls).datesWaiting,
    enabled: mayRead && role !== undefined && role !== 'province',
    refetchInterval: 60_000,
  })
  if (data?.waiting !== true || pathname === redatingPaths.redating) return null
  return (
    <Alert tone="wait" urgency="dates">
      <p>
        {t('redating.alert')} <Link to={redatingPaths.redating}>{t('redating.title')}</Link>
      </p>
    </Alert>
  )
}
