// What the program has to tell, apart from the open page. All of it is behind one indicator, and of what must be done
// now, the gravest also stands in one line above the page.
import { createContext, useContext, useId, useLayoutEffect, useMemo, useState, type ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { Note, type Tone } from './Note'
import css from './note.module.css'

/** Why an alert can't wait, the gravest first. */
const urgencies = [
  'lost',
  'disaster',
  'damage',
  'clock',
  'visit',
  'rollback',
  'numbers',
  'account',
  'dates',
  'password',
  'report',
] as const

type Urgency = (typeof urgencies)[number]
type Posted = { id: string; count: number; urgency: Urgency | undefined }

type Board = {
  /** Adds an alert, and returns what takes it away again. */
  post: (alert: Posted) => () => void
  /** The alert that stands above the page. */
  first: string | undefined
  line: HTMLElement | null
  /** Where all alerts are listed. Null while that is closed. */
  list: HTMLElement | null
  openList: () => void
}

export const AlertBoard = createContext<Board | null>(null)

/** Keeps the alerts that are posted. `count` leaves out the one above the page, which is in sight anyway. */
export function usePostedAlerts() {
  const [posted, setPosted] = useState<Posted[]>([])
  const post = useMemo<Board['post']>(
    () => (alert) => {
      setPosted((all) => [...all, alert])
      return () => setPosted((all) => all.filter((other) => other !== alert))
    },
    [],
  )
  const [first] = urgencies.flatMap((urgency) => posted.filter((alert) => alert.urgency === urgency))
  const count = posted.reduce((sum, alert) => sum + (alert === first ? 0 : alert.count), 0)
  return { post, first: first?.id, count, isEmpty: posted.length === 0 }
}

type Props = {
  tone: Tone
  title?: ReactNode
  urgency?: Urgency | undefined
  /** With a title, the line above the page has only that, and a button with this label for the rest. */
  detailsLabel?: string
  /** How many things it tells. */
  count?: number
  children?: ReactNode
}

/** It may be drawn anywhere, since it shows only on the board. Without a board it is an ordinary note. */
export function Alert({ tone, title, urgency, detailsLabel, count = 1, children }: Props) {
  const id = useId()
  const board = useContext(AlertBoard)
  const post = board?.post
  useLayoutEffect(() => post?.({ id, count, urgency }), [post, id, count, urgency])
  const whole = (
    <Note tone={tone} title={title}>
      {children}
    </Note>
  )
  if (board === null) return whole
  if (board.list !== null) return createPortal(whole, board.list)
  if (board.first !== id || board.line === null) return null
  if (detailsLabel === undefined) return createPortal(whole, board.line)
  const brief = (
    <Note tone={tone}>
      <p>
        <strong>{title}</strong>{' '}
        <button type="button" className={css.inNote} onClick={board.openList}>
          {detailsLabel}
        </button>
      </p>
    </Note>
  )
  return createPortal(brief, board.line)
}
