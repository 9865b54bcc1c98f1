import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { watchFirstTexts } from './texts.first'

export const settings = defineSettings(watchFirstTexts, {
  sites: {
    Page: lazyComponent(() => import('./Sites'), 'SitesPage'),
    label: 'settings.sites',
    keywords: ['settings.sitesHint'],
    topic: 'province/communes#late-and-silent-offices',
    at: ['province'],
  },
})
