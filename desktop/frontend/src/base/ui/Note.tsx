// A framed remark: plain, waiting (amber) or bad (red), always with words.
import type { ReactNode } from 'react'
import { Icon } from './icons'
import css from './note.module.css'

export type Tone = 'plain' | 'wait' | 'bad'

type Props = {
  tone: Tone
  title?: ReactNode
  alert?: boolean
  /** Makes it a row of a list, which has no frame. */
  asRow?: boolean
  children?: ReactNode
}

export function Note({ tone, title, alert = false, asRow = false, children }: Props) {
  return (
    <div className={asRow ? css.row : css.note} data-tone={tone} role={alert ? 'alert' : undefined}>
      <Icon name={tone === 'plain' ? 'info' : 'warning'} size={16} />
      <div className={css.body}>
        {title !== undefined && <strong>{title}</strong>}
        {children}
      </div>
    </div>
  )
}
