import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import type { Schema } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { useOrder } from './order'
import { portalFirstTexts } from './texts.first'

export const settings = defineSettings(portalFirstTexts, {
  portal: {
    Page: lazyComponent(() => import('./OrderPage'), 'OrderPage'),
    State: PortalState,
    label: 'settings.portal',
    keywords: ['settings.portalHint'],
    topic: 'officer/dossiers#enter-a-dossier-on-the-portal',
    at: ['commune'],
  },
})

function PortalState({ schema }: { schema: Schema }) {
  const { t } = useWords(portalFirstTexts)
  const { order } = useOrder(schema)
  return order && t('settings.state.portal', { count: order.lines.length })
}
