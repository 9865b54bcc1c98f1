import { lazyComponent } from '../../../base/loading'
import { defineSettings } from '../../../base/ui/settings'
import { uplinkFirstTexts } from './texts.first'

export const settings = defineSettings(uplinkFirstTexts, {
  centre: {
    Page: lazyComponent(() => import('./SendPage'), 'SendPage'),
    label: 'settings.centre',
    keywords: ['settings.centreHint'],
    topic: 'province/growing#the-centre',
    at: ['province'],
    onlyState: true,
  },
})
