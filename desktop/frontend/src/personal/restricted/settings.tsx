import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { useMarking, markedIn, atProvince } from './queries'
import { restrictedFirstTexts } from './texts.first'

export const settings = defineSettings(restrictedFirstTexts, {
  restricted: {
    Page: lazyComponent(() => import('./MarkingPage'), 'MarkingPage'),
    State: MarkingState,
    label: 'settings.restricted',
    keywords: ['settings.restrictedHint'],
    topic: 'office/restricted',
    at: ['commune', 'province'],
    onlyState: true,
  },
})

function MarkingState() {
  const { t } = useWords(restrictedFirstTexts)
  const offices = useMarking(false).data?.offices
  const office = offices?.[0]
  if (offices === undefined) return null
  if (office === undefined || atProvince(office)) return t('restricted.stateProvince', { count: offices.length })
  const count = markedIn(office).length
  return count === 0 ? <Chip tone="wait">{t('restricted.stateOff')}</Chip> : t('restricted.state', { count })
}
