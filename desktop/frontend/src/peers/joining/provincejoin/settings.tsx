import { lazyComponent } from '../../../base/loading'
import { atOffices, defineSettings } from '../../../base/ui/settings'
import { provinceJoinFirstTexts } from './texts.first'

export const settings = defineSettings(provinceJoinFirstTexts, {
  province: {
    Page: lazyComponent(() => import('./JoinPage'), 'JoinPage'),
    label: 'settings.province',
    keywords: ['settings.provinceHint'],
    topic: 'office/machines#join-the-province',
    at: atOffices,
  },
})
