import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { alarmsFirstTexts } from './texts.first'

export const settings = defineSettings(alarmsFirstTexts, {
  alarms: {
    Page: lazyComponent(() => import('./AlarmsPage'), 'AlarmsPage'),
    label: 'settings.alarms',
    keywords: ['settings.alarmsHint'],
    topic: 'province/communes#alarms',
    at: ['province', 'centre'],
  },
})
