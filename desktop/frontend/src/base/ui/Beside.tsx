// A page's main content, with what goes with it in a narrower column. A narrow screen puts them one below the other.
import type { ReactNode } from 'react'
import css from './page.module.css'

/** The column takes no room while `aside` draws nothing. */
export function Beside({ aside, children }: { aside: ReactNode; children: ReactNode }) {
  return (
    <div className={css.beside}>
      <div>{children}</div>
      <div>{aside}</div>
    </div>
  )
}
