// On a leader's morning: the first approvals of her queue, and the way to all of it.
import { useWords } from '../../base/i18n'
import { Link } from '../../base/ui/router'
import { useQueue } from '../reception/today/queue'
import { todayPaths } from '../reception/today/routes'
import { todayTexts } from '../reception/today/texts'
import { Rows } from './Rows'
import { Awaited, Panel } from './Sheet'
import { overviewTexts } from './texts'

export function QueueHead() {
  const { t } = useWords(overviewTexts, todayTexts)
  const { approvals, count } = useQueue(true)
  const all = <Link to={todayPaths.today}>{count > 0 ? t('figures.waiting', { n: count }) : t('today.title')}</Link>
  return (
    <Panel first title={t('today.first')} aside={all}>
      <Awaited query={approvals} />
      {approvals.data && <Rows rows={approvals.data.rows.slice(0, 3)} empty={t('figures.noApprovals')} />}
    </Panel>
  )
}
