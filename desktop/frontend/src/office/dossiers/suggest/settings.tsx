import { lazyComponent } from '../../../base/loading'
import { atOffices, defineSettings } from '../../../base/ui/settings'
import { suggestTexts } from './texts'

export const settings = defineSettings(suggestTexts, {
  suggestions: {
    Page: lazyComponent(() => import('./SwitchesPage'), 'SwitchesPage'),
    label: 'settings.suggestions',
    keywords: ['settings.suggestionsHint'],
    topic: 'officer/registers#suggestions',
    at: atOffices,
  },
})
