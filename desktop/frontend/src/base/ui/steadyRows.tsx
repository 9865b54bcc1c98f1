// Keeps a colleague's change from moving the row under the pointer or the focus, where a click or a key would then take
// another record's step. That row and those above it keep their places until she leaves them. One that is gone leaves a
// gap, and a new one waits below them. What the rows say is always current.
import { useEffect, useRef, useState, type ReactElement } from 'react'
import { useOwnDoing } from '../api/settled'
import { useWords } from '../i18n'
import css from './table.module.css'

type Place = { key: string; height: number; focused: boolean }

/** Returns the places of the rows down to the last one that has the pointer or the focus. */
function placesInUse(frame: HTMLElement | null): Place[] {
  const rows = Array.from(frame?.querySelectorAll<HTMLElement>(':scope > table > tbody > tr') ?? [])
  const hasFocus = (row: HTMLElement) => row.contains(document.activeElement)
  const last = rows.findLastIndex((row) => hasFocus(row) || row.matches(':hover'))
  return rows
    .slice(0, last + 1)
    .map((row) => ({ key: row.dataset.key ?? '', height: row.getBoundingClientRect().height, focused: hasFocus(row) }))
}

/** Each row must have its key in `data-key` too. Without `listed`, the rows are returned as they are. */
export function useSteadyRows(
  frame: HTMLElement | null,
  listed: string | undefined,
  rows: ReactElement[],
  columns: number,
): ReactElement[] {
  const isOwn = useOwnDoing(listed)
  const order = listed === undefined ? '' : [listed, ...rows.map(({ key }) => key)].join('\n')
  const [held, setHeld] = useState({ order, places: [] as Place[] })
  // The screen still has the rows as they were.
  if (held.order !== order) setHeld({ order, places: isOwn ? [] : placesInUse(frame) })
  const holds = held.places.length > 0
  useEffect(() => {
    if (!holds || frame === null) return
    let timer: ReturnType<typeof setTimeout> | undefined
    const release = () => {
      clearTimeout(timer)
      // The focus has no new place until the event is over.
      timer = setTimeout(() => {
        if (placesInUse(frame).length === 0) setHeld((last) => ({ ...last, places: [] }))
      })
    }
    const leaving = ['pointerleave', 'focusout']
    for (const name of leaving) frame.addEventListener(name, release)
    return () => {
      clearTimeout(timer)
      for (const name of leaving) frame.removeEventListener(name, release)
    }
  }, [holds, frame])
  const rest = new Map(rows.map((row) => [row.key, row]))
  const kept = held.places.map((place) => {
    const row = rest.get(place.key) ?? <Gap key={place.key} place={place} columns={columns} />
    rest.delete(place.key)
    return row
  })
  return holds ? [...kept, ...rest.values()] : rows
}

/** It names nobody, because the record may have been restricted or erased. It takes over its row's focus. */
function Gap({ place: { key, height, focused }, columns }: { place: Place; columns: number }) {
  const { t } = useWords()
  const words = useRef<HTMLSpanElement>(null)
  useEffect(() => {
    if (focused && document.activeElement === document.body) words.current?.focus({ preventScroll: true })
  }, [focused])
  return (
    <tr className={css.gap} data-key={key} data-tone="muted" data-gap style={{ height }}>
      <td colSpan={columns}>
        <span ref={words} tabIndex={-1} data-row="">
          {t('table.gone')}
        </span>
      </td>
    </tr>
  )
}
