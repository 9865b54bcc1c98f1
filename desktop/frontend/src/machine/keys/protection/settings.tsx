import { lazyComponent } from '../../../base/loading'
import { everywhere, defineSettings } from '../../../base/ui/settings'
import { useNode } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { useLacksProtection } from './notices'
import { protectionFirstTexts } from './texts.first'

export const settings = defineSettings(protectionFirstTexts, {
  keys: {
    Page: lazyComponent(() => import('./KeysPage'), 'KeysPage'),
    useWarning,
    label: 'settings.keys',
    keywords: ['settings.keysHint', 'settings.keywords.keys'],
    topic: 'office/protection',
    at: everywhere,
  },
})

function useWarning() {
  const { t } = useWords(protectionFirstTexts)
  const isOpen = useNode().data?.protection.class === 'none'
  return useLacksProtection() === true && isOpen && t('settings.state.unlocked')
}
