import { lazyComponent } from '../../base/loading'
import { everywhere, defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { showDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { backupsCalls } from './calls'
import { backupsFirstTexts } from './texts.first'

export const settings = defineSettings(backupsFirstTexts, {
  backup: {
    Page: lazyComponent(() => import('./BackupPage'), 'BackupPage'),
    State: BackupState,
    label: 'settings.backup',
    keywords: ['settings.backupHint', 'settings.keywords.backup'],
    topic: 'office/backups',
    at: everywhere,
  },
})

function BackupState() {
  const { t } = useWords(backupsFirstTexts)
  const last = useSetting(backupsCalls, 'backups').data?.last
  if (last === null) return <Chip tone="wait">{t('settings.state.noBackup')}</Chip>
  return last && t('settings.state.latest', { what: showDay(last.made_ms) })
}
