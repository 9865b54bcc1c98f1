import { lazyComponent } from '../../base/loading'
import { atOffices, defineSettings } from '../../base/ui/settings'
import { useWords } from '../../base/i18n'
import { fields as switches, useSwitches } from './switches'
import { suggestTexts } from './texts'

export const settings = defineSettings(suggestTexts, {
  suggestions: {
    Page: lazyComponent(() => import('./SwitchesPage'), 'SwitchesPage'),
    State: SuggestionsState,
    label: 'settings.suggestions',
    keywords: ['settings.suggestionsHint'],
    topic: 'officer/registers#suggestions',
    at: atOffices,
  },
})

function SuggestionsState() {
  const { t } = useWords(suggestTexts)
  const { known, isOn } = useSwitches()
  const all = Object.values(switches)
  return known && t('settings.state.suggestions', { on: all.filter(isOn).length, all: all.length })
}
