// The frame of a page's search. Its child is the input, which the key "/" leads to.
import type { ComponentProps } from 'react'
import { Icon } from './icons'
import css from './search.module.css'

export function SearchField({ children, ...label }: ComponentProps<'label'>) {
  return (
    <label {...label} className={css.field}>
      <Icon name="search" size={16} />
      {children}
      <kbd aria-hidden="true">/</kbd>
    </label>
  )
}
