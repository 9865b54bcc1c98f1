import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { provinceFirstTexts } from './texts.first'

export const settings = defineSettings(provinceFirstTexts, {
  lost: {
    Page: lazyComponent(() => import('./LostPage'), 'LostPage'),
    label: 'settings.lost',
    keywords: ['settings.lostHint'],
    topic: 'office/lost-machine',
    at: ['province', 'centre'],
  },
})
