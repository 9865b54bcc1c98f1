import { lazyComponent } from '../../../base/loading'
import { defineSettings } from '../../../base/ui/settings'
import { lookupFirstTexts } from './texts.first'

export const settings = defineSettings(lookupFirstTexts, {
  public: {
    Page: lazyComponent(() => import('./PublicPage'), 'PublicPage'),
    label: 'settings.public',
    keywords: ['settings.publicHint'],
    topic: 'province/citizens#the-public-side',
    at: ['province'],
    onlyState: true,
  },
})
