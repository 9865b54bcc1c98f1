// Free text, asked of the node a moment after typing stops, at once with Enter. The key down
// leads to what was found.
import { useEffect, useRef, useState, type KeyboardEvent } from 'react'
import { useShortcuts } from '../../base/ui/shortcuts'
import { SearchField } from '../../base/ui/SearchField'
import { useWords } from '../../base/i18n'
import { listTexts } from './texts'

const pauseMs = 250

type Props = { text: string; onText: (text: string) => void; toRows: () => void; hint?: string }

export function SearchBox({ text, onText, toRows, hint }: Props) {
  const { t } = useWords(listTexts)
  const [typed, setTyped] = useState(text)
  const [asked, setAsked] = useState(text)
  if (asked !== text) {
    // The conditions were cleared, or what was typed has been asked for.
    setAsked(text)
    setTyped(text)
  }
  const input = useRef<HTMLInputElement>(null)
  useShortcuts({ '/': () => input.current?.focus() })
  useEffect(() => {
    if (typed === text) return
    const timer = setTimeout(() => onText(typed), pauseMs)
    return () => clearTimeout(timer)
  }, [typed, text, onText])
  const onKey = (event: KeyboardEvent) => {
    if (event.key === 'Enter') onText(typed)
    if (event.key === 'Escape') input.current?.blur()
    if (event.key === 'ArrowDown') {
      event.preventDefault() // else the row that has the focus then scrolls away
      toRows()
    }
  }
  return (
    <SearchField>
      <input
        ref={input}
        type="search"
        placeholder={hint ?? t('list.search')}
        aria-label={t('list.searchShort')}
        aria-keyshortcuts="/"
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
        onKeyDown={onKey}
      />
    </SearchField>
  )
}
