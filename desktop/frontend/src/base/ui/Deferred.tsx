import { useDeferredValue, useState, type ReactNode } from 'react'

/**
 * A part of a large form. While the focus is elsewhere it is redrawn in the background, so that a key press shows
 * without waiting for it.
 */
export function Deferred({ children }: { children: ReactNode }) {
  const [focus, setFocus] = useState<'here' | 'leaving' | 'elsewhere'>('elsewhere')
  const deferred = useDeferredValue(children)
  // Until the background has caught up, it lacks what was just typed here.
  if (focus === 'leaving' && deferred === children) setFocus('elsewhere')
  return (
    <div
      style={{ display: 'contents' }}
      onFocus={() => setFocus('here')}
      onChange={() => setFocus('here')}
      onBlur={() => setFocus('leaving')}
    >
      {focus === 'elsewhere' ? deferred : children}
    </div>
  )
}
