import { lazyComponent } from '../../base/loading'
import { everywhere, defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { backupsCalls } from './calls'
import { backupsFirstTexts } from './texts.first'

export const settings = defineSettings(backupsFirstTexts, {
  backup: {
    Page: lazyComponent(() => import('./BackupPage'), 'BackupPage'),
    useWarning,
    label: 'settings.backup',
    keywords: ['settings.backupHint', 'settings.keywords.backup'],
    topic: 'office/backups',
    at: everywhere,
  },
})

function useWarning() {
  const { t } = useWords(backupsFirstTexts)
  return useSetting(backupsCalls, 'backups').data?.last === null && t('settings.state.noBackup')
}
