// Ctrl+Enter and Ctrl+S save wherever the focus is.
import { useEffect, useLayoutEffect, useRef } from 'react'
import { isKeyTaken } from './shortcuts'

export const isSaveKey = ({ key, ctrlKey, metaKey }: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey'>) =>
  (ctrlKey || metaKey) && ['enter', 's'].includes(key.toLowerCase())

export function useSaveKeys(save: () => void): void {
  useKey(isSaveKey, save)
}

/** A key that also works while a person types. */
export function useKey(matches: (event: KeyboardEvent) => boolean, act: () => void): void {
  const latest = useRef({ matches, act })
  // An ordinary effect runs after the paint, so a quick second key would still act on the state before it.
  useLayoutEffect(() => {
    latest.current = { matches, act }
  })
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (isKeyTaken() || !latest.current.matches(event)) return
      event.preventDefault()
      latest.current.act()
    }
    window.addEventListener('keydown', onKey)
    return () => window.removeEventListener('keydown', onKey)
  }, [])
}
