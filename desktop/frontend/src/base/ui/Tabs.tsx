// The one kind of tab: a choice among a few views of the same thing, each with its count where there is one.
import type { ReactNode } from 'react'
import { showCount } from '../format/number'
import { useWords } from '../i18n'
import type { DataAttributes } from './Table'
import css from './tabs.module.css'

type Props<T> = {
  name: string
  options: readonly T[]
  chosen: T | undefined
  words: (option: T) => string
  choose: (option: T) => void
  count?: (option: T) => number | undefined
  /** `data-late` shows a tab's count in red. */
  tabProps?: (option: T) => DataAttributes
}

export function Tabs<T>({ name, options, chosen, words, choose, count, tabProps }: Props<T>) {
  const { language } = useWords()
  return (
    <div className={css.tabs} role="group" aria-label={name} data-tabs>
      {options.map((option) => {
        const n = count?.(option)
        return (
          <button
            key={String(option)}
            type="button"
            aria-pressed={option === chosen}
            data-count={n}
            {...tabProps?.(option)}
            onClick={() => choose(option)}
          >
            {words(option)}
            {n !== undefined && (
              <>
                {' '}
                <b>{showCount(n, language)}</b>
              </>
            )}
          </button>
        )
      })}
    </div>
  )
}

/** The line below a page's heading: its tabs, and at the end what narrows them. */
export function TabBar({ children, end }: { children: ReactNode; end?: ReactNode }) {
  return (
    <div className={css.bar}>
      {children}
      <div className={css.end}>{end}</div>
    </div>
  )
}
