import { lazyComponent } from '../../../base/loading'
import { defineSettings } from '../../../base/ui/settings'
import { portalFirstTexts } from './texts.first'

export const settings = defineSettings(portalFirstTexts, {
  portal: {
    Page: lazyComponent(() => import('./OrderPage'), 'OrderPage'),
    label: 'settings.portal',
    keywords: ['settings.portalHint'],
    topic: 'officer/dossiers#enter-a-dossier-on-the-portal',
    at: ['commune'],
  },
})
