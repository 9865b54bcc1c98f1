// On the administrator's first page: that a member is missing, which would otherwise look like silent offices.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../api/queries'
import { Link, paths } from '../app/router'
import { useWords } from '../i18n'
import { Note } from '../ui/Note'

const lookMs = 30_000

export function MembersNote() {
  const { t } = useWords()
  const api = useApi()
  const all = useQuery({
    queryKey: ['province', 'members'],
    queryFn: api.provinceMembers,
    refetchInterval: lookMs,
  }).data
  if (all === undefined) return null
  const bad = all.state === 'lost' || all.state === 'removed'
  const missing = bad || all.state === 'short'
  if (!missing && all.centre === null) return null
  return (
    <Note tone={bad ? 'bad' : 'wait'} title={t(missing ? `members.group.${all.state}` : 'members.noCentre')}>
      <Link to={paths.setting(missing ? 'members' : 'centre')}>{t('members.steps')}</Link>
    </Note>
  )
}
