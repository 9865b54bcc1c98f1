import { lazyComponent } from '../base/loading'
import { atOffices, defineSettings } from '../base/ui/settings'
import { privacyFirstTexts } from './texts.first'

export const settings = defineSettings(privacyFirstTexts, {
  erasure: {
    Page: lazyComponent(() => import('./ErasurePage'), 'ErasurePage'),
    label: 'settings.erasure',
    keywords: ['settings.erasureHint'],
    topic: 'office/privacy#erase',
    at: atOffices,
  },
})
