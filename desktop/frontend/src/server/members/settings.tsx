import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { membersCalls } from './calls'
import { membersFirstTexts } from './texts.first'

export const settings = defineSettings(membersFirstTexts, {
  members: {
    Page: lazyComponent(() => import('./MembersPage'), 'MembersPage'),
    State: MembersState,
    label: 'settings.members',
    keywords: ['settings.membersHint'],
    topic: 'province/growing#run-three-members',
    at: ['province', 'centre'],
  },
})

function MembersState() {
  const { t } = useWords(membersFirstTexts)
  const cluster = useSetting(membersCalls, 'provinceMembers').data
  if (cluster === undefined) return null
  if (!['alone', 'whole'].includes(cluster.state)) return <Chip tone="wait">{t('settings.state.check')}</Chip>
  return t('settings.state.machines', { count: Math.max(cluster.members.length, 1) })
}
