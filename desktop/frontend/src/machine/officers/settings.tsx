import { lazyComponent } from '../../base/loading'
import { everywhere, defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { officersCalls } from './calls'
import { officersFirstTexts } from './texts.first'

export const settings = defineSettings(officersFirstTexts, {
  officers: {
    Page: lazyComponent(() => import('./OfficersPage'), 'OfficersPage'),
    State: OfficersState,
    label: 'settings.officers',
    keywords: ['settings.officersHint', 'settings.keywords.officers'],
    topic: 'office/officers#roles-and-rights',
    at: everywhere,
  },
})

function OfficersState() {
  const { t } = useWords(officersFirstTexts)
  const officers = useSetting(officersCalls, 'officeOfficers').data
  return officers && t('settings.state.officers', { count: officers.filter(({ left }) => left === null).length })
}
