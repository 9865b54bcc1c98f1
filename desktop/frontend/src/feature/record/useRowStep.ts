// Takes a step from a row of a list. The row may then leave, so the keyboard's focus moves on to its neighbour.
import { useRef, type MouseEvent } from 'react'
import type { Collection, Move, Rec, Schema, Task } from '../../base/api/types'
import { focusHeading } from '../../base/ui/focus'
import { paths } from '../../base/ui/router'
import { singleClick, useTakeStep } from './NextSteps'

/** `button` gives the props of a step's button. Each row's first button must have `data-next`. */
export function useRowStep(schema: Schema, collection: Collection, task: Task, record?: Rec) {
  // They are noted at the press, because a live update may remove the row before the node has answered.
  const neighbours = useRef<(Element | null | undefined)[]>([])
  const taken = useRef('')
  const moveFocus = () => {
    const row = neighbours.current.find((one) => one?.isConnected && one.querySelector('a, [data-next]'))
    if (!row) return focusHeading()
    // In a queue, a further Enter may repeat the same step in the same register. Otherwise it opens the record. That
    // always holds in a register's list, where the row may have stayed and offer its next step.
    const link = row.querySelector('a')
    const isAlike = record === undefined && link?.pathname.startsWith(paths.record(task.collection, '')) === true
    const button = row.querySelector<HTMLElement>('[data-next]')
    const target = isAlike && button?.dataset.next === taken.current ? button : (link ?? button)
    target?.focus()
  }
  // After the dialog, which gives the focus back to the button that opened it.
  const onDone = () => void setTimeout(moveFocus)
  const { take, asking } = useTakeStep({ schema, collection, record: record ?? task, task, onDone })
  const button = (move: Move) => ({
    onClick: (event: MouseEvent) => {
      const row = event.currentTarget.closest('[data-task]')
      const rows = Array.from(row?.parentElement?.querySelectorAll('[data-task]') ?? [])
      const at = rows.findIndex((other) => other === row)
      neighbours.current = [rows[at + 1], rows[at - 1], row?.nextElementSibling]
      taken.current = move.id
      singleClick(() => take(move))(event)
    },
  })
  return { button, asking }
}

/** Moves the focus to the next or the previous row of work on the page: to its step, or without one to its link. */
export function focusStep(direction: 1 | -1) {
  const rows = Array.from(document.querySelectorAll('[data-task], [data-errand], [data-gap]'))
  const now = rows.findIndex((row) => row.closest('tr')?.contains(document.activeElement))
  const row = now === -1 ? rows.at(direction > 0 ? 0 : -1) : (rows[now + direction] ?? rows[now])
  const target =
    row?.querySelector<HTMLElement>('[data-next]') ?? row?.querySelector<HTMLElement>('a, button, [data-row]')
  target?.focus()
}
