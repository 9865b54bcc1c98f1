import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { provinceCalls } from './calls'
import { provinceFirstTexts } from './texts.first'

export const settings = defineSettings(provinceFirstTexts, {
  lost: {
    Page: lazyComponent(() => import('./LostPage'), 'LostPage'),
    State: FleetState,
    label: 'settings.lost',
    keywords: ['settings.lostHint'],
    topic: 'office/lost-machine',
    at: ['province', 'centre'],
  },
})

function FleetState() {
  const { t } = useWords()
  const machines = useSetting(provinceCalls, 'provinceMachines').data
  return machines && t('settings.state.machines', { count: machines.filter(({ cut }) => cut === null).length })
}
