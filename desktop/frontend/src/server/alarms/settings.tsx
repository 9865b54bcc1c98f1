import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { alarmsCalls } from './calls'
import { alarmsFirstTexts } from './texts.first'

export const settings = defineSettings(alarmsFirstTexts, {
  alarms: {
    Page: lazyComponent(() => import('./AlarmsPage'), 'AlarmsPage'),
    State: AlarmsState,
    label: 'settings.alarms',
    keywords: ['settings.alarmsHint'],
    topic: 'province/communes#alarms',
    at: ['province', 'centre'],
  },
})

function AlarmsState() {
  const { t } = useWords(alarmsFirstTexts)
  const channels = useSetting(alarmsCalls, 'alarms').data?.channels
  if (channels === undefined) return null
  const ways = [channels.server === '' ? '' : channels.to, channels.webhook === '' ? '' : 'webhook'].filter(Boolean)
  return ways.length === 0 ? t('settings.state.off') : t('settings.state.alarms', { to: ways.join(', ') })
}
