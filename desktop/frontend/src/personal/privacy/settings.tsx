import { lazyComponent } from '../../base/loading'
import { atOffices, defineSettings } from '../../base/ui/settings'
import { useWords } from '../../base/i18n'
import { privacyFirstTexts } from './texts.first'

export const settings = defineSettings(privacyFirstTexts, {
  erasure: {
    Page: lazyComponent(() => import('./ErasurePage'), 'ErasurePage'),
    State: ErasureState,
    label: 'settings.erasure',
    keywords: ['settings.erasureHint'],
    topic: 'office/privacy#erase',
    at: atOffices,
  },
})

function ErasureState() {
  return useWords(privacyFirstTexts).t('privacy.state')
}
