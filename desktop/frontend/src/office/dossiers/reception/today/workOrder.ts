// The order of a person's queue. The node only picks its rows: those that are marked as urgent, and then the earliest
// deadlines.
import type { Task } from '../../../../base/api/types'
import { officeDay } from '../../../../base/format/time'

type Dated = Pick<Task, 'urgent' | 'due_ms'>

const dueOf = (item: Dated) => item.due_ms ?? Number.MAX_SAFE_INTEGER

/** Urgent work that is overdue ends its group, so that it touches the other overdue work. */
const rank = (item: Dated, nowMs: number) => (item.urgent === true ? Number(dueOf(item) < nowMs) : 2)

/** Only urgent work comes before the overdue. All else follows by its deadline, and last what has none. */
export const workOrder = (nowMs: number) => (a: Dated, b: Dated) =>
  rank(a, nowMs) - rank(b, nowMs) || dueOf(a) - dueOf(b)

/** Reports whether work is urgent, overdue or due today. */
export const isPressing = ({ urgent, due_ms: due }: Dated, nowMs: number) =>
  urgent === true || (typeof due === 'number' && officeDay(due) <= officeDay(nowMs))
