// Ends the session of a `SessionGate`, as the node does.
import { getConfig } from '@testing-library/react'

let listener: (why?: string) => void = () => {}

/** Give this to the gate. */
export function onSignedOut(next: typeof listener) {
  listener = next
}

/**
 * The sign-in page takes the focus while React draws it, and user-event then fires `change` at a field that was typed
 * in. That would start a second `act` while a plain one is finishing, and close it early. Events share one `act`.
 */
export function expire(why?: string) {
  getConfig().eventWrapper(() => listener(why))
}
