import { lazyComponent } from '../../../base/loading'
import { everywhere, defineSettings } from '../../../base/ui/settings'
import { accessLogFirstTexts } from './texts.first'

export const settings = defineSettings(accessLogFirstTexts, {
  access: {
    Page: lazyComponent(() => import('./AccessPage'), 'AccessPage'),
    label: 'settings.access',
    keywords: ['settings.accessHint'],
    topic: 'office/officers#the-access-log',
    at: everywhere,
  },
})
