// A person's one queue: her work on records, joined with everything else that waits for her.
import type { ComponentProps, ReactNode } from 'react'
import { useRights } from '../../../base/api/queries'
import type { Task } from '../../../base/api/types'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { useWaitingDocuments } from '../../outgoing/waiting'
import { useLeaderRows } from '../../overview/queries'
import { distinct, useQueue } from './queue'
import { ErrandRow, useMessageRows } from './QueueRows'
import { Tasks } from './Tasks'
import { isPressing, workOrder } from './workOrder'

/** So many records come before the rows without a deadline, even if none of them is due today. */
const recordsFirst = 3

type Props = Omit<ComponentProps<typeof Tasks>, 'children'> & {
  nowMs: number
  limit: number
  /** She has asked for the decisions and notices, so they come first and are open. */
  unfolded: boolean
  approvalsFirst: boolean
  /** The node has ordered the tasks by their risk of being late, and that order stays. */
  byRisk: boolean
  /** Draws the footer, given the records that are listed and whether more approvals wait. */
  footer: (listed: Task[], more: boolean) => ReactNode
}

export function QueueList({ tasks: work, nowMs, limit, unfolded, approvalsFirst, byRisk, footer, ...list }: Props) {
  const { approvals, errands, error } = useQueue(true, limit)
  const documents = useWaitingDocuments(list.schema)
  const messages = useMessageRows(list.schema, unfolded)
  const urgent = useLeaderRows('urgent', 200, useRights().roles.includes('lanh-dao'))
  const toAssign = urgent.data?.rows.filter(({ steps }) => steps.length > 0) ?? []
  const asked = [...(approvals.data?.rows ?? []), ...toAssign]
  const toDecide = asked.map(({ task }) => task)
  const order = workOrder(nowMs)
  const first = approvalsFirst ? distinct(approvals.data?.rows.map(({ task }) => task) ?? []) : []
  const tasks = distinct([...first, ...(byRisk ? [...work, ...toDecide] : [...toDecide, ...work].sort(order))])
  const placeAfter = (isAhead: (task: Task) => boolean) =>
    first.length + tasks.slice(first.length).filter(isAhead).length
  // Rows without a deadline follow today's work, because a long list has no end at which they would be seen.
  const at = Math.max(byRisk ? 0 : placeAfter((task) => isPressing(task, nowMs)), recordsFirst)
  const inserts = [
    ...[...errands, ...documents].sort(order).map((one) => ({
      at: byRisk || one.due_ms === undefined ? at : placeAfter((task) => order(task, one) <= 0),
      key: one.to + one.text,
      content: <ErrandRow {...one} />,
    })),
    ...messages.map((row) => ({ ...row, at: unfolded ? 0 : at })),
  ]
  const problem = error ?? urgent.error
  return (
    <>
      {problem !== null && <ProblemNote error={problem} />}
      <Tasks {...list} {...{ tasks, asked, inserts }} empty={approvals.isPending ? <Reading /> : list.empty}>
        {footer(tasks, approvals.data?.more === true)}
      </Tasks>
    </>
  )
}
