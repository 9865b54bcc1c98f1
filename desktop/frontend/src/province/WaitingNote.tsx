// On the administrator's first page: that offices have typed their codes and wait to be certified.
import { useQuery } from '@tanstack/react-query'
import { useApi, useRights } from '../api/queries'
import { Link, paths } from '../app/router'
import { useWords } from '../i18n'
import { Note } from '../ui/Note'

const lookMs = 30_000

export function WaitingNote() {
  const { t } = useWords()
  const api = useApi()
  const enabled = useRights().may('manage')
  const province = useQuery({ queryKey: ['province'], queryFn: api.province, refetchInterval: lookMs, enabled }).data
  const n = province?.communes.filter(({ state }) => state === 'waits').length ?? 0
  if (n === 0) return null
  return (
    <Note tone="wait" title={t('invite.waiting', { n })}>
      <Link to={paths.communes}>{t('invite.certify')}</Link>
    </Note>
  )
}
