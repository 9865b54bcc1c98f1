import { lazyComponent } from '../../../base/loading'
import { everywhere, defineSettings } from '../../../base/ui/settings'
import { auditLogTexts } from './texts'

export const settings = defineSettings(auditLogTexts, {
  acts: {
    Page: lazyComponent(() => import('./ActsPage'), 'ActsPage'),
    label: 'settings.acts',
    keywords: ['settings.actsHint'],
    topic: 'office/officers#the-audit-log',
    at: everywhere,
  },
})
