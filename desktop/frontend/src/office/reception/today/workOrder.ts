// The order of the node's package workorder, by which the page merges lists that it has read separately.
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

export const isPressing = (item: Dated, nowMs: number) => rank(item, nowMs) <= 0

const dueOf = (item: Dated) => item.due_ms ?? Number.MAX_SAFE_INTEGER

export const workOrder = (nowMs: number) => (a: Dated, b: Dated) =>
  rank(a, nowMs) - rank(b, nowMs) || dueOf(a) - dueOf(b)
