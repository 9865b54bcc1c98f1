// Ctrl+Enter and Ctrl+S save wherever the focus is.
import { useEffect, useRef } from 'react'
import { isKeyTaken } from '../app/shortcuts'

export function useSaveKeys(save: () => void): void {
  const latest = useRef(save)
  useEffect(() => {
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
