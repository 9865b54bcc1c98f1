// What the program has to tell, apart from the open page. An alert with an urgency is a banner: the gravest stands
// above the page, with a count of the others. One without is a notice, and waits in the officer's queue.
import { createContext, useContext, useId, useLayoutEffect, useMemo, useState, type ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { Note, type Tone } from './Note'
import css from './note.module.css'

/** Why an alert can't wait, the gravest first. A `disaster` tells of casualties, and is shown beside a graver one. */
const urgencies = [
  'lost',
  'damage',
  'clock',
  'disaster',
  'visit',
  'rollback',
  'numbers',
  'account',
  'dates',
  'password',
  'report',
  'backup',
] as const

type Urgency = (typeof urgencies)[number]
type Posted = { id: string; count: number; urgency: Urgency | undefined }

type Board = {
  /** Adds an alert, and returns what takes it away again. */
  post: (alert: Posted) => () => void
  /** The banners that stand above the page. */
  shown: string[]
  line: HTMLElement | null
  /** Where all banners are listed. Null while that is closed. */
  list: HTMLElement | null
  openList: () => void
  /** Where the queue lists the notices. Null while they are folded. */
  queue: HTMLElement | null
}

export const AlertBoard = createContext<Board | null>(null)

export type NoticeBoard = { count: number; setPlace: (place: HTMLElement | null) => void }

/** Tells the queue how many notices there are, and lets it give them a place. */
export const NoticeBoard = createContext<NoticeBoard>({ count: 0, setPlace: () => undefined })

export const useNoticeBoard = () => useContext(NoticeBoard)

const countOf = (alerts: Posted[]) => alerts.reduce((sum, { count }) => sum + count, 0)

/** Keeps the alerts that are posted. `folded` counts the banners that aren't shown. */
export function usePostedAlerts() {
  const [posted, setPosted] = useState<Posted[]>([])
  const post = useMemo<Board['post']>(
    () => (alert) => {
      setPosted((all) => [...all, alert])
      return () => setPosted((all) => all.filter((other) => other !== alert))
    },
    [],
  )
  const banners = urgencies.flatMap((urgency) => posted.filter((alert) => alert.urgency === urgency))
  const shown = banners.filter(({ urgency }, i) => i === 0 || urgency === 'disaster')
  const notices = countOf(posted) - countOf(banners)
  return { post, shown: shown.map(({ id }) => id), folded: countOf(banners) - countOf(shown), notices }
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
  if (urgency === undefined)
    return (
      board.queue &&
      createPortal(
        <Note asRow {...{ tone, title }}>
          {children}
        </Note>,
        board.queue,
      )
    )
  if (board.list !== null) return createPortal(whole, board.list)
  if (!board.shown.includes(id) || board.line === null) return null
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
