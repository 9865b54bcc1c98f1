import { lazyComponent } from '../../base/loading'
import { atOffices, defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { updatesCalls } from './calls'
import { updatesFirstTexts } from './texts.first'

export const settings = defineSettings(updatesFirstTexts, {
  update: {
    Page: lazyComponent(() => import('./UpdatePage'), 'UpdatePage'),
    useWarning,
    label: 'settings.update',
    keywords: ['settings.updateHint'],
    topic: 'province/updates#what-happens-in-an-office',
    at: atOffices,
  },
})

function useWarning() {
  const { t } = useWords(updatesFirstTexts)
  const update = useSetting(updatesCalls, 'update').data
  return update?.ready === true && t('settings.state.ready', { version: update.offered })
}
