// Ctrl+Enter and Ctrl+S save wherever the focus is.
import { useEffect, useLayoutEffect, useRef } from 'react'
import { isKeyTaken } from '../app/shortcuts'

export function useSaveKeys(save: () => void): void {
  const latest = useRef(save)
  // An ordinary effect runs after the paint, so a quick second key would still act on the state before it.
  useLayoutEffect(() => {
    latest.current = save
  })
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (
        isKeyTaken() ||
        !(event.ctrlKey || event.metaKey) ||
        (event.key !== 'Enter' && event.key.toLowerCase() !== 's')
      )
        return
      event.preventDefault()
      latest.current()
    }
    window.addEventListener('keydown', onKey)
    return () => window.removeEventListener('keydown', onKey)
  }, [])
}
