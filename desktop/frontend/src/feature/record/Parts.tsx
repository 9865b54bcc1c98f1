// A long record is edited one part at a time. The other parts are folded, and open with a click.
import { useState, type ReactNode } from 'react'
import type { Collection, Field } from '../../base/api/types'
import css from './record.module.css'

/** A form with more fields than this is folded into its parts. */
export const mostUnfolded = 20

/** Returns the field that an edit begins with: the one that the address names, or else the person's name. */
export function firstToEdit(collection: Collection, shown: Field[]): string | undefined {
  const wanted = [new URLSearchParams(location.search).get('field'), collection.person?.name]
  return wanted.find((name) => shown.some((field) => field.name === name)) ?? shown[0]?.name
}

type Props = {
  title: string
  /** Whether the edit begins here. */
  first: boolean
  /** Whether it holds a fault or a change. Those are never out of sight. */
  needed: boolean
  children: ReactNode
}

export function FoldedPart({ title, first, needed, children }: Props) {
  const [open, setOpen] = useState(first)
  if (needed && !open) setOpen(true)
  return (
    <details className={css.part} open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary onClick={(event) => needed && event.preventDefault()}>{title}</summary>
      {children}
    </details>
  )
}
