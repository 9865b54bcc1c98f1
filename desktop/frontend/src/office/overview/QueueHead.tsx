// On a leader's morning: the first approvals and errands of her queue, and the way to all of it.
import { useNode } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Link } from '../../base/ui/router'
import { countText } from '../inbox/counts'
import { inboxPaths } from '../inbox/routes'
import { useMessages, useQueue, type Errand } from '../reception/today/queue'
import { todayPaths } from '../reception/today/routes'
import { todayTexts } from '../reception/today/texts'
import { workOrder } from '../reception/today/workOrder'
import css from './kpi.module.css'
import { Rows } from './Rows'
import { Awaited, Panel } from './Sheet'
import { overviewTexts } from './texts'

const mostOfEach = 3

export function QueueHead() {
  const { t, language } = useWords(overviewTexts, todayTexts)
  const { approvals, errands, count, error } = useQueue(true)
  const { decisions, notices } = useMessages()
  const order = workOrder(useNode().data?.now_ms ?? 0)
  const messages = [
    decisions.count > 0 && t('queue.decisions', { n: countText(decisions, language) }),
    notices > 0 && t('queue.notices', { n: notices }),
  ].flatMap((text): Errand[] => (text === false ? [] : [{ to: inboxPaths.inbox, text }]))
  const others = [...errands, ...messages].sort(order).slice(0, mostOfEach)
  const rows = approvals.data?.rows.slice(0, mostOfEach) ?? []
  const ahead = others.filter((one) => rows.some(({ task }) => order(one, task) < 0))
  const all = <Link to={todayPaths.today}>{count > 0 ? t('figures.waiting', { n: count }) : t('today.title')}</Link>
  return (
    <Panel first title={t('today.first')} aside={all}>
      <Awaited query={approvals} />
      {error !== null && approvals.error === null && <ProblemNote error={error} />}
      <Errands errands={ahead} />
      {approvals.data && (rows.length > 0 || others.length === 0) && (
        <Rows rows={rows} empty={t('figures.noApprovals')} />
      )}
      <Errands errands={others.slice(ahead.length)} />
    </Panel>
  )
}

/** These are her own links, which the sheet for the meeting has no room for. */
function Errands({ errands }: { errands: Errand[] }) {
  if (errands.length === 0) return null
  return (
    <ul className={`${css.rows} ${css.screenOnly}`}>
      {errands.map(({ to, text, detail }) => (
        <li key={to + text}>
          <div className={css.what}>
            <Link to={to}>{text}</Link>
            <small>{detail}</small>
          </div>
        </li>
      ))}
    </ul>
  )
}
