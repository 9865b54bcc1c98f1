import { lazyComponent } from '../../base/loading'
import { everywhere, defineSettings } from '../../base/ui/settings'
import { useNode } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { useProtection } from './notices'
import { protectionFirstTexts } from './texts.first'

export const settings = defineSettings(protectionFirstTexts, {
  keys: {
    Page: lazyComponent(() => import('./KeysPage'), 'KeysPage'),
    State: KeysState,
    label: 'settings.keys',
    keywords: ['settings.keysHint', 'settings.keywords.keys'],
    topic: 'office/protection',
    at: everywhere,
  },
})

function KeysState() {
  const { t } = useWords(protectionFirstTexts)
  const protection = useNode().data?.protection.class
  if (useProtection().data?.protected === true) return t('protect.state')
  if (protection === 'none') return <Chip tone="wait">{t('settings.state.unlocked')}</Chip>
  return protection && t('settings.state.locked', { by: t(`care.kind.${protection}`) })
}
