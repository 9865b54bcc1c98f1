// Which work a queue shows when it can't show all, and in which order.
import type { Task } from '../../../base/api/types'
import { dayMs, officeDay } from '../../../base/format/time'

export type Dated = Pick<Task, 'urgent' | 'due_ms'>

/** Urgent, today, the last seven days, the next seven, older, and then later or without a deadline. */
function rank({ urgent, due_ms: due }: Dated, nowMs: number): number {
  if (urgent === true) return -1
  if (typeof due !== 'number') return 4
  const days = (Date.parse(officeDay(due)) - Date.parse(officeDay(nowMs))) / dayMs
  if (days === 0) return 0
  if (days < 0) return days >= -7 ? 1 : 3
  return days <= 7 ? 2 : 4
}

const dueOf = (item: Dated) => item.due_ms ?? Number.MAX_SAFE_INTEGER

/** The order of the node's package workorder. A list that is cut in this order keeps coming work before old arrears. */
export const workOrder = (nowMs: number) => (a: Dated, b: Dated) =>
  rank(a, nowMs) - rank(b, nowMs) || dueOf(a) - dueOf(b)

const groups = { urgent: 0, today: 1, overdue: 2, later: 3 }

function groupOf(item: Dated, nowMs: number): number {
  if (item.urgent === true) return groups.urgent
  if (dueOf(item) < nowMs) return groups.overdue
  return rank(item, nowMs) === 0 ? groups.today : groups.later
}

export const isPressing = (item: Dated, nowMs: number) => groupOf(item, nowMs) < groups.later

/** What can still be on time today comes first. All overdue work follows, beginning with what has just become late. */
export const shownOrder = (nowMs: number) => (a: Dated, b: Dated) =>
  groupOf(a, nowMs) - groupOf(b, nowMs) || (dueOf(a) - dueOf(b)) * (groupOf(a, nowMs) === groups.overdue ? -1 : 1)
