import { Link, paths } from '../app/router'
import { useWords } from '../i18n'
import css from './kpi.module.css'
import { useLeaderRows } from './queries'
import { Rows } from './Rows'
import { Awaited, Panel, Sheet } from './Sheet'

export function Approvals({ limit }: { limit: number }) {
  const { t } = useWords()
  const waiting = useLeaderRows('approvals', limit)
  const { data } = waiting
  return (
    <Panel title={t('figures.approvals')} aside={data?.more ? <Link to={paths.approvals}>{t('figures.firstOf', { n: data.rows.length, all: data.total })}</Link> : <small className={css.number}>{data?.total}</small>}>
      <Awaited query={waiting} />
      {data && <Rows rows={data.rows} empty={t('figures.noApprovals')} />}
    </Panel>
  )
}

export function ApprovalsPage() {
  const { t } = useWords()
  return (
    <Sheet title={t('figures.approvals')}>
      <Approvals limit={200} />
    </Sheet>
  )
}
