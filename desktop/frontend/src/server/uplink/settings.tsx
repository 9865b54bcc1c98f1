import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { provinceJoinCalls } from '../../joining/provincejoin/calls'
import { uplinkFirstTexts } from './texts.first'

export const settings = defineSettings(uplinkFirstTexts, {
  centre: {
    Page: lazyComponent(() => import('./SendPage'), 'SendPage'),
    State: CentreState,
    label: 'settings.centre',
    keywords: ['settings.centreHint'],
    topic: 'province/growing#the-centre',
    at: ['province'],
    onlyState: true,
  },
})

function CentreState() {
  const { t } = useWords(uplinkFirstTexts)
  const joining = useSetting(provinceJoinCalls, 'joining').data
  if (joining === undefined) return null
  if (joining.province !== '') return t('settings.state.joined')
  if (joining.since_ms !== null) return t('settings.state.joining')
  // If a reason is given, another member may be the one that knows.
  return joining.why === null && t('settings.state.notJoined')
}
