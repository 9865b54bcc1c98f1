import { lazyComponent } from '../../base/loading'
import { everywhere, defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { showDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { auditLogCalls } from './calls'
import { auditLogTexts } from './texts'

export const settings = defineSettings(auditLogTexts, {
  acts: {
    Page: lazyComponent(() => import('./ActsPage'), 'ActsPage'),
    State: AuditState,
    label: 'settings.acts',
    keywords: ['settings.actsHint'],
    topic: 'office/officers#the-audit-log',
    at: everywhere,
  },
})

function AuditState() {
  const { t } = useWords(auditLogTexts)
  const events = useSetting(auditLogCalls, 'acts').data?.acts
  const last = events?.[0]
  if (last === undefined) return events && t('settings.state.none')
  return t('settings.state.latest', { what: showDay(last.at_ms) })
}
