import { lazyComponent } from '../../base/loading'
import { atOffices, defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { updatesCalls } from './calls'
import { updatesFirstTexts } from './texts.first'

export const settings = defineSettings(updatesFirstTexts, {
  update: {
    Page: lazyComponent(() => import('./UpdatePage'), 'UpdatePage'),
    State: UpdateState,
    label: 'settings.update',
    keywords: ['settings.updateHint'],
    topic: 'province/updates#what-happens-in-an-office',
    at: atOffices,
  },
})

function UpdateState() {
  const { t } = useWords(updatesFirstTexts)
  const update = useSetting(updatesCalls, 'update').data
  if (update?.ready === true) return <Chip tone="wait">{t('settings.state.ready', { version: update.offered })}</Chip>
  return update && t('settings.state.version', { version: update.running })
}
