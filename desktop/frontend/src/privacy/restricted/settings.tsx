import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useWords } from '../../base/i18n'
import { useMarking, markedIn, atProvince } from './queries'
import { restrictedFirstTexts } from './texts.first'

export const settings = defineSettings(restrictedFirstTexts, {
  restricted: {
    Page: lazyComponent(() => import('./MarkingPage'), 'MarkingPage'),
    useWarning,
    label: 'settings.restricted',
    keywords: ['settings.restrictedHint'],
    topic: 'office/restricted',
    at: ['commune', 'province'],
    onlyState: true,
  },
})

function useWarning() {
  const { t } = useWords(restrictedFirstTexts)
  const office = useMarking(false).data?.offices[0]
  return office !== undefined && !atProvince(office) && markedIn(office).length === 0 && t('restricted.stateOff')
}
