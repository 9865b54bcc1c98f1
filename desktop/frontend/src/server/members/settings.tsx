import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { membersCalls } from './calls'
import { membersFirstTexts } from './texts.first'

export const settings = defineSettings(membersFirstTexts, {
  members: {
    Page: lazyComponent(() => import('./MembersPage'), 'MembersPage'),
    useWarning,
    label: 'settings.members',
    keywords: ['settings.membersHint'],
    topic: 'province/growing#run-three-members',
    at: ['province', 'centre'],
  },
})

function useWarning() {
  const { t } = useWords(membersFirstTexts)
  const cluster = useSetting(membersCalls, 'provinceMembers').data
  return cluster !== undefined && !['alone', 'whole'].includes(cluster.state) && t('settings.state.check')
}
