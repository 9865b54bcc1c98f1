// An alert for each trouble that the node has found in itself.
import { usePathname } from 'wouter/use-browser-location'
import { useAtProvince, useRights } from '../base/api/queries'
import { useWords } from '../base/i18n'
import { Alert } from '../base/ui/alerts'
import { Link, paths } from '../base/ui/router'
import { useTroubles } from '../feature/doctor/useTroubles'
import { numberingTexts } from '../office/documents/numbering/texts'
import { appTexts } from './texts'

export function TroubleAlerts() {
  const { t, label } = useWords(appTexts, numberingTexts)
  const manages = useRights().may('manage')
  const atServer = useAtProvince()
  const onToday = usePathname() === paths.home
  // A server's first page lists the others.
  const troubles = useTroubles().data?.filter(({ alert }) => !atServer || alert === 'banner')
  return troubles?.map(({ code, gravity, mender, alert, text, advice, page }) => (
    <Alert
      key={code}
      tone={gravity === 'failed' ? 'bad' : 'wait'}
      urgency={alert === 'banner' ? 'damage' : alert === 'today' && onToday ? 'backup' : undefined}
      title={label(text)}
      detailsLabel={t('alerts.details')}
    >
      <p data-trouble={code}>
        {!manages && mender !== 'officer' && `${t('trouble.tell')} `}
        {(manages || mender === 'officer' || gravity === 'failed') && label(advice)}{' '}
        {manages && <Link to={page}>{t('trouble.open')}</Link>}
      </p>
    </Alert>
  ))
}
