// Who may take the keyboard's focus when a page opens.
import { isQuiet } from './shortcuts'

/**
 * Runs at once, or as soon as no dialog and no sign-in page is up: what opens behind one must not
 * take the focus out of it. Returns how to call it off.
 */
export function whenUncovered(run: () => void): () => void {
  if (!isQuiet()) {
    run()
    return () => undefined
  }
  const observer = new MutationObserver(() => {
    if (isQuiet()) return
    observer.disconnect()
    run()
  })
  observer.observe(document.body, { childList: true, subtree: true })
  return () => observer.disconnect()
}

/** For when the control that had the focus is gone. */
export function focusHeading(options?: FocusOptions): void {
  document.querySelector<HTMLElement>('h1')?.focus(options)
}
