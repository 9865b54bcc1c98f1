import { lazyComponent } from '../../../base/loading'
import { belowCentre, defineSettings } from '../../../base/ui/settings'
import { templatesFirstTexts } from './texts.first'

export const settings = defineSettings(templatesFirstTexts, {
  templates: {
    Page: lazyComponent(() => import('./TemplatesPage'), 'TemplatesPage'),
    label: 'settings.templates',
    keywords: ['settings.templatesHint'],
    topic: 'officer/word#templates',
    at: belowCentre,
  },
})
