import { lazyComponent } from '../../../base/loading'
import { defineSettings } from '../../../base/ui/settings'
import { submitFirstTexts } from './texts.first'

export const settings = defineSettings(submitFirstTexts, {
  submissions: {
    Page: lazyComponent(() => import('./SubmissionsPage'), 'SubmissionsPage'),
    label: 'settings.submissions',
    keywords: ['settings.submissionsHint'],
    topic: 'province/communes#submissions',
    at: ['province'],
    onlyState: true,
  },
})
