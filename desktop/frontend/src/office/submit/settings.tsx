import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { submitCalls } from './calls'
import { submitFirstTexts } from './texts.first'

export const settings = defineSettings(submitFirstTexts, {
  submissions: {
    Page: lazyComponent(() => import('./SubmissionsPage'), 'SubmissionsPage'),
    State: SubmissionsState,
    label: 'settings.submissions',
    keywords: ['settings.submissionsHint'],
    topic: 'province/communes#submissions',
    at: ['province'],
    onlyState: true,
  },
})

function SubmissionsState() {
  const { t } = useWords(submitFirstTexts)
  const adapter = useSetting(submitCalls, 'submissions').data?.province?.settings.adapter
  return adapter !== undefined && t(adapter === '' ? 'settings.state.off' : 'settings.state.on')
}
