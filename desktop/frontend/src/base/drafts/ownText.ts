// While she types, only the field is redrawn. Its form's draft gets each letter at once, and the rest of the form is
// redrawn when she pauses, and before anything else that she does.
import { useState } from 'react'
import { flushSync } from 'react-dom'

const pauseMs = 350

/** An input method reports its keys by the last three names. */
const typingKeys = ['Backspace', 'Delete', 'Shift', 'CapsLock', 'Process', 'Unidentified', 'Dead']

const postponed = new Set<() => void>()
let timer: ReturnType<typeof setTimeout> | undefined
/** A key that types is down. What is pasted, dropped or picked redraws the form at once. */
let keyDown = false
/** Set while a field hands a letter to its form. It makes the field show that letter itself. */
let showInField: (() => void) | undefined

function catchUp() {
  clearTimeout(timer)
  const redraws = [...postponed]
  postponed.clear()
  for (const redraw of redraws) redraw()
}

/** The handlers of the event that follows must see all that was typed. */
function catchUpNow() {
  keyDown = false
  if (postponed.size > 0) flushSync(catchUp)
}

function onKeyDown({ key = '', ctrlKey, metaKey, altKey }: Partial<KeyboardEvent>) {
  keyDown = !ctrlKey && !metaKey && !altKey && (key.length === 1 || typingKeys.includes(key))
  if (!keyDown) catchUpNow()
}

window.addEventListener('keydown', onKeyDown, true)
window.addEventListener('keyup', () => (keyDown = false), true)
window.addEventListener('pointerdown', catchUpNow, true)
window.addEventListener('submit', catchUpNow, true)
window.addEventListener('focusout', catchUp, true) // React may be drawing, so this one can't be forced.

/** Redraws a form after a change of its draft: later if the change is a typed letter, and otherwise now. */
export function redrawForm(redraw: () => void): void {
  postponed.add(redraw)
  if (showInField === undefined) return catchUp()
  showInField()
  clearTimeout(timer)
  timer = setTimeout(catchUp, pauseMs)
}

function handOver(toForm: () => void, show: () => void) {
  showInField = keyDown ? show : undefined
  try {
    toForm()
  } finally {
    showInField = undefined
  }
}

/** Returns the text to show and its handler. In a form without `useKeptDraft`, they act just like the arguments. */
export function useOwnText(text: string, onText: (text: string) => void): [string, (text: string) => void] {
  const [own, setOwn] = useState<string | null>(null)
  const show = (typed: string) => {
    setOwn(typed)
    postponed.add(() => setOwn(null))
  }
  return [
    own ?? text,
    (typed) =>
      handOver(
        () => onText(typed),
        () => show(typed),
      ),
  ]
}
