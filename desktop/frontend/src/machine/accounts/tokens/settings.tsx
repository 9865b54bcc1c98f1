import { lazyComponent } from '../../../base/loading'
import { belowCentre, defineSettings } from '../../../base/ui/settings'
import { tokensFirstTexts } from './texts.first'

export const settings = defineSettings(tokensFirstTexts, {
  tokens: {
    Page: lazyComponent(() => import('./TokensPage'), 'TokensPage'),
    label: 'settings.tokens',
    keywords: ['settings.tokensHint'],
    topic: 'office/officers#other-programs',
    at: belowCentre,
  },
  api: {
    Page: lazyComponent(() => import('./ApiPage'), 'ApiPage'),
    label: 'settings.api',
    keywords: ['settings.apiHint'],
    topic: 'office/officers#other-programs',
    at: belowCentre,
  },
})
