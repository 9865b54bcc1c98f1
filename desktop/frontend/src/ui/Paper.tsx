// Sheets with ruled tables, the same on the screen and on A4.
import { useContext, useEffect, type ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { useNode } from '../api/queries'
import { LockedContext } from './locked'
import css from './paper.module.css'

export function Sheet({ title, below, children }: { title: string; below: string; children: ReactNode }) {
  const node = useNode().data
  return (
    <div className={css.sheet} data-sheet>
      <b>{node?.commune?.name ?? node?.province}</b>
      <h2>{title}</h2>
      <p>{below}</p>
      {children}
    </div>
  )
}

/** While this is drawn, printing gives its children instead of the page. */
export function OnPaper({ children }: { children: ReactNode }) {
  const locked = useContext(LockedContext)
  useEffect(() => {
    document.body.dataset.printing = 'paper'
    return () => {
      delete document.body.dataset.printing
    }
  }, [])
  return createPortal(
    <div className={css.printed} data-paper={locked ? 'locked' : 'unlocked'}>
      {children}
    </div>,
    document.body,
  )
}
