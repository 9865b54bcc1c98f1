// A person's one queue: her work on records, joined with everything else that waits for her.
import { useLayoutEffect, type ComponentProps, type ReactNode } from 'react'
import { useRights } from '../../../../base/api/queries'
import type { Schema, Task } from '../../../../base/api/types'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import { Reading } from '../../../../base/ui/Reading'
import { useWaitingDocuments } from '../../../documents/outgoing/waiting'
import { useLeaderRows } from '../../../overview/queries'
import { distinct, useQueue } from './queue'
import { ErrandRow, useMessageRows, useReminderRows } from './QueueRows'
import { Tasks } from './Tasks'
import { Unfinished, useUnfinished } from './Unfinished'
import { isPressing, workOrder } from './workOrder'

/** So many records come before the rows without a deadline, even if none is due today. A short queue ends there. */
const recordsFirst = 3

type Props = Omit<ComponentProps<typeof Tasks>, 'children'> & {
  nowMs: number
  limit: number
  /** She has asked for the decisions and notices, so they come first and are open. */
  unfolded: boolean
  approvalsFirst: boolean
  short?: boolean
  onListed?: ((ids: string[]) => void) | undefined
  /** Draws the footer, given the records that were read, whether more approvals wait, and how many are shown. */
  footer: (read: Task[], more: boolean, shown: number) => ReactNode
}

/** Every kind of row besides her work on records. Each follows from her rights, and none from her menu or the phase. */
export function useRowSources(schema: Schema, limit: number, unfolded: boolean) {
  const { approvals, errands, error } = useQueue(true, limit)
  return {
    errands: { ...errands, documents: useWaitingDocuments(schema) },
    others: {
      approvals,
      urgent: useLeaderRows('urgent', 200, useRights().leads),
      messages: useMessageRows(schema, unfolded),
      reminders: useReminderRows(),
      drafts: useUnfinished(),
    },
    error,
  }
}

export function QueueList(props: Props) {
  const { tasks: work, nowMs, limit, unfolded, approvalsFirst, short, onListed, footer, ...list } = props
  const { errands, others, error } = useRowSources(list.schema, limit, unfolded)
  const { approvals, urgent, messages, reminders, drafts } = others
  const { directives, ...placed } = errands
  const toAssign = urgent.data?.rows.filter(({ steps }) => steps.length > 0) ?? []
  const asked = [...(approvals.data?.rows ?? []), ...toAssign]
  // A leader also sees the urgent work that others hold. Its next step is theirs.
  const watched = (urgent.data?.rows ?? []).filter(({ task }) => !work.some(({ id }) => id === task.id))
  const toDecide = [...watched.map(({ task }) => ({ ...task, next: null })), ...asked.map(({ task }) => task)]
  const order = workOrder(nowMs)
  const first = approvalsFirst ? distinct(approvals.data?.rows.map(({ task }) => task) ?? []) : []
  const read = distinct([...first, ...[...toDecide, ...work].sort(order)])
  const tasks = short === true ? read.slice(0, read.filter((task) => task.urgent).length + recordsFirst) : read
  const ids = tasks.map(({ id }) => id).join(' ')
  useLayoutEffect(() => onListed?.(ids.split(' ')), [onListed, ids])
  const placeAfter = (isAhead: (task: Task) => boolean) =>
    first.length + tasks.slice(first.length).filter(isAhead).length
  // Rows without a deadline follow the pressing work, because nobody would see them at a long list's end.
  const at = Math.max(
    placeAfter((task) => isPressing(task, nowMs)),
    recordsFirst,
  )
  const unfinished = { at: 0, key: 'drafts', content: <Unfinished drafts={drafts} /> }
  const inserts = [
    ...(drafts.length > 0 ? [unfinished] : []),
    ...directives.map((one) => ({ at: 0, key: one.to, content: <ErrandRow {...one} /> })),
    ...Object.values(placed)
      .flat()
      .sort(order)
      .map((one) => ({
        at: one.due_ms === undefined ? at : placeAfter((task) => order(task, one) <= 0),
        key: one.to + one.text,
        content: <ErrandRow {...one} />,
      })),
    ...reminders.map((row) => ({ ...row, at })),
    ...messages.map((row) => ({ ...row, at: unfolded ? 0 : at })),
  ]
  const problem = error ?? urgent.error
  return (
    <>
      {problem !== null && <ProblemNote error={problem} />}
      <Tasks {...list} {...{ tasks, asked, inserts }} empty={approvals.isPending ? <Reading /> : list.empty}>
        {footer(read, approvals.data?.more === true, tasks.length)}
      </Tasks>
    </>
  )
}
