import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { lookupCalls } from './calls'
import { lookupFirstTexts } from './texts.first'

export const settings = defineSettings(lookupFirstTexts, {
  public: {
    Page: lazyComponent(() => import('./PublicPage'), 'PublicPage'),
    State: PublicState,
    label: 'settings.public',
    keywords: ['settings.publicHint'],
    topic: 'province/citizens#the-public-side',
    at: ['province'],
    onlyState: true,
  },
})

/** The page's row in the index of the settings. */
function PublicState() {
  const { t } = useWords(lookupFirstTexts)
  const side = useSetting(lookupCalls, 'publicSide').data
  if (side === undefined) return undefined
  return side.port.serving ? side.address || t('publicSide.noAddress') : t('publicSide.off')
}
