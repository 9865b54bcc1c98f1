// An alert while the office has no recent backup.
import { useApi, useRights } from '../../base/api/queries'
import { useQuery } from '@tanstack/react-query'
import { Link, paths } from '../../base/ui/router'
import { showDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Alert } from '../../base/ui/alerts'
import { backupsCalls } from './calls'
import { backupsFirstTexts } from './texts.first'

const refreshMs = 60_000

export function BackupWarning() {
  const { t } = useWords(backupsFirstTexts)
  const api = useApi(backupsCalls)
  const age = useQuery({ queryKey: ['office', 'backupAge'], queryFn: api.backupAge, refetchInterval: refreshMs }).data
  const manages = useRights().may('manage')
  if (age === undefined || age.warning === '') return null
  return (
    <Alert tone="wait">
      <span data-backup-warning={age.warning}>
        {t(`daily.warning.office.${age.warning}`, { day: showDay(age.last_ms ?? 0) })}{' '}
        {manages ? <Link to={paths.setting('backup')}>{t('daily.setUp')}</Link> : t('daily.tell')}
      </span>
    </Alert>
  )
}
