// Sheets with ruled tables, the same on the screen and on A4.
import { useContext, useEffect, useEffectEvent, type ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { useNode } from '../api/queries'
import { LockedContext } from './locked'
import css from './paper.module.css'

type SheetProps = {
  title: string
  below: string
  /** A paper that is signed has the national heading. */
  official?: boolean
  children: ReactNode
}

export function Sheet({ title, below, official = false, children }: SheetProps) {
  const node = useNode().data
  const office = node?.commune?.name ?? node?.province
  return (
    <div className={css.sheet} data-sheet>
      {official ? (
        <div className={css.heading}>
          <b>
            ỦY BAN NHÂN DÂN
            <br />
            {office?.toUpperCase()}
          </b>
          <b>
            CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
            <br />
            <u>Độc lập - Tự do - Hạnh phúc</u>
          </b>
        </div>
      ) : (
        <b>{office}</b>
      )}
      <h2>{title}</h2>
      <p>{below}</p>
      {children}
    </div>
  )
}

/** While this is drawn, printing gives its children instead of the page, on landscape paper unless `upright`. */
export function OnPaper({ children, upright = false }: { children: ReactNode; upright?: boolean }) {
  const locked = useContext(LockedContext)
  useEffect(() => {
    document.body.dataset.printing = 'paper'
    return () => {
      delete document.body.dataset.printing
    }
  }, [])
  return createPortal(
    <div className={css.printed} data-paper={locked ? 'locked' : 'unlocked'} data-upright={upright || undefined}>
      {children}
    </div>,
    document.body,
  )
}

/** Opens the browser's print dialog as soon as the component is drawn, and calls `onPrinted` when it has closed. */
export function usePrintOnce(onPrinted: () => void) {
  const printed = useEffectEvent(onPrinted)
  useEffect(() => {
    const done = () => printed()
    window.addEventListener('afterprint', done)
    window.print()
    return () => window.removeEventListener('afterprint', done)
  }, [])
}

/** Prints its children instead of the page as soon as it is drawn. */
export function PrintOnce({ children, onPrinted }: { children: ReactNode; onPrinted: () => void }) {
  usePrintOnce(onPrinted)
  return <OnPaper>{children}</OnPaper>
}

/** The places to sign below a printed table. */
export function Signers({ titles }: { titles: string[] }) {
  return (
    <div className={css.signers}>
      <p>Ngày …… tháng …… năm ………</p>
      {titles.map((title) => (
        <div key={title}>
          <b>{title}</b>
          <br />
          <i>(Ký, ghi rõ họ tên)</i>
        </div>
      ))}
    </div>
  )
}
