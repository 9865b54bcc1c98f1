import { lazyComponent } from '../../../base/loading'
import { everywhere, defineSettings } from '../../../base/ui/settings'
import { officersFirstTexts } from './texts.first'

export const settings = defineSettings(officersFirstTexts, {
  officers: {
    Page: lazyComponent(() => import('./OfficersPage'), 'OfficersPage'),
    label: 'settings.officers',
    keywords: ['settings.officersHint', 'settings.keywords.officers'],
    topic: 'office/officers#roles-and-rights',
    at: everywhere,
  },
})
