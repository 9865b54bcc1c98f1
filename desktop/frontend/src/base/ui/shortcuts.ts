// Single-key shortcuts. They rest while a person types and while a dialog or the sign-in page is up.
import { useEffect, useRef } from 'react'

export type Shortcuts = Record<string, () => void>

/** A page with this mark (the sign-in page) and any open dialog keep the shortcuts of what is behind quiet. */
export const shortcutsOff = { 'data-shortcuts': 'off' } as const
const quieting = '[data-shortcuts="off"], [role="dialog"][aria-modal="true"]'

/** An open menu or list: Escape closes it, and nothing else. */
const open = '[aria-haspopup][aria-expanded="true"]'

let quietBefore = false
let openBefore = false
window.addEventListener(
  'keydown',
  () => {
    quietBefore = isQuiet()
    openBefore = document.querySelector(open) !== null
  },
  true,
)

// An Enter that is held down would press whatever gets the focus next: the following step, or a dialog's button.
window.addEventListener(
  'keydown',
  (event) => {
    if (!event.repeat || event.key !== 'Enter' || (event.target instanceof HTMLTextAreaElement && !event.ctrlKey))
      return
    event.preventDefault()
    event.stopImmediatePropagation()
  },
  true,
)

/** True while a dialog or the sign-in page is up. */
export function isQuiet(): boolean {
  return document.querySelector(quieting) !== null
}

/**
 * True of a key that belongs to a dialog or the sign-in page alone. One that closes by the very key
 * is gone before the pages' listeners are asked, so what was up is noted first.
 */
export function isKeyTaken(): boolean {
  return quietBefore || isQuiet()
}

/** True of an Escape that closes a menu, a list or a dialog. */
export function isEscapeTaken(): boolean {
  return openBefore || isKeyTaken()
}

function isTyping(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement) || 'select' in target.dataset) return false // a row's checkbox takes no text
  return target.isContentEditable || ['INPUT', 'TEXTAREA', 'SELECT'].includes(target.tagName)
}

/** Some pages open with the focus in their search box. No search begins with "?", so there it still asks for help. */
function asksForHelp({ key, target }: KeyboardEvent): boolean {
  const isEmpty = target instanceof HTMLInputElement && target.value === ''
  return key === '?' && isEmpty && target.matches('[aria-keyshortcuts="/"]')
}

export function shortcutFor(event: KeyboardEvent, shortcuts: Shortcuts): (() => void) | undefined {
  if (event.defaultPrevented || event.isComposing || event.ctrlKey || event.altKey || event.metaKey) return undefined
  if (asksForHelp(event) && !isKeyTaken()) return shortcuts[event.key]
  if (isTyping(event.target) || isEscapeTaken()) return undefined
  return shortcuts[event.key] ?? shortcuts[event.key.toLowerCase()]
}

export function useShortcuts(shortcuts: Shortcuts): void {
  const latest = useRef(shortcuts)
  useEffect(() => {
    latest.current = shortcuts
  })
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const run = shortcutFor(event, latest.current)
      if (run === undefined) return
      event.preventDefault()
      run()
    }
    window.addEventListener('keydown', onKey)
    return () => window.removeEventListener('keydown', onKey)
  }, [])
}
