import { useEffect, useState, type RefObject } from 'react'

/**
 * Scrolls to the reason why a form wasn't saved: the node's sentence, or else the first field that is wrong. The button
 * stays in sight while the form scrolls, so the reason may be far from it. Returns what to call at each try.
 */
export function useRefusalInView(form: RefObject<HTMLFormElement | null>, busy: boolean, refused: boolean): () => void {
  const [tries, setTries] = useState(0)
  useEffect(() => {
    if (tries === 0 || busy) return
    // A form that lists its faults has put the focus on that list.
    if (document.activeElement?.matches('[data-faults]') === true) return
    const reason = form.current?.querySelector('[data-refusal]') ?? form.current?.querySelector('[aria-invalid="true"]')
    reason?.scrollIntoView({ block: 'center' })
  }, [form, tries, busy, refused])
  return () => setTries((last) => last + 1)
}
