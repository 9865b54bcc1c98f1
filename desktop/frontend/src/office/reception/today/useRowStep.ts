// Takes a step from a row of a list. The row may then leave, so the keyboard's focus moves on to its neighbour.
import { useRef, type MouseEvent } from 'react'
import type { Collection, Move, Schema, Task } from '../../../base/api/types'
import { focusHeading } from '../../../base/ui/focus'
import { paths } from '../../../base/ui/router'
import { singleClick, useTakeStep } from '../../../feature/record/NextSteps'

/** `button` gives the props of a step's button. Each row's first button must have `data-next`. */
export function useRowStep(schema: Schema, collection: Collection, task: Task) {
  // They are noted at the press, because a live update may remove the row before the node has answered.
  const neighbours = useRef<(Element | null | undefined)[]>([])
  const taken = useRef('')
  const moveFocus = () => {
    const row = neighbours.current.find((one) => one?.isConnected && one.querySelector('[data-next]'))
    if (!row) return focusHeading()
    // A further Enter may repeat the same step in the same register. In any other row it opens the record.
    const link = row.querySelector('a')
    const isAlike = link?.pathname.startsWith(paths.record(task.collection, '')) === true
    const button = row.querySelector<HTMLElement>('[data-next]')
    const target = isAlike && button?.dataset.next === taken.current ? button : (link ?? button)
    target?.focus()
  }
  // After the dialog, which gives the focus back to the button that opened it.
  const onDone = () => void setTimeout(moveFocus)
  const { take, asking } = useTakeStep({ schema, collection, record: task, task, onDone })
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
