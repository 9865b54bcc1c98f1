// One connection for all tabs. A browser opens six to a host at most, for all its tabs together, and a
// stream keeps the one that it has: with a stream in each tab, the seventh could neither load nor save.

/**
 * Runs `hold` in one of the tabs that share a name, and in the next when that one goes. Every tab hears
 * what it tells: no data, so that each tab reads with its own session what it may. A tab that has to wait for its
 * turn first hears "shared".
 */
export async function inOneTab(
  name: string,
  hear: (word: string) => void,
  hold: (tell: (word: string) => void) => Promise<void>,
  signal: AbortSignal,
): Promise<void> {
  // Only pages from this machine and behind HTTPS have locks. Elsewhere each tab in view holds its own.
  if (!('locks' in navigator)) return hold(hear)
  const others = new BroadcastChannel(name)
  others.onmessage = ({ data }: MessageEvent<string>) => hear(data)
  const tell = (word: string) => {
    hear(word)
    others.postMessage(word)
  }
  const waitForTurn = () => {
    hear('shared')
    return navigator.locks.request(name, { signal }, () => hold(tell))
  }
  // It is refused when the signal ends the waiting; that is no fault.
  await navigator.locks
    .request(name, { ifAvailable: true }, (lock) => (lock === null ? waitForTurn() : hold(tell)))
    .catch(() => undefined)
  others.close()
}

const leavingKey = 'vungxa.leaving'

/** Tells the browser's other tabs that the officer leaves the desk. Each has a session of its own to end. */
export function announceLeaving(): void {
  localStorage.setItem(leavingKey, 'now')
  localStorage.removeItem(leavingKey)
}

/** Calls `listener` when another tab announces that the officer leaves. Returns the function that stops listening. */
export function onLeavingElsewhere(listener: () => void): () => void {
  const hear = ({ key, newValue }: StorageEvent) => {
    if (key === leavingKey && newValue !== null) listener()
  }
  window.addEventListener('storage', hear)
  return () => window.removeEventListener('storage', hear)
}

const signInKey = 'vungxa.signedIn'

/** Tells the browser's other tabs who is at the desk now. */
export function announceSignIn(officer: string): void {
  localStorage.setItem(signInKey, officer)
  localStorage.removeItem(signInKey)
}

/** Calls `listener` when somebody other than `officer` signs in in another tab. Returns how to stop listening. */
export function onOtherOfficer(officer: string, listener: () => void): () => void {
  const hear = ({ key, newValue }: StorageEvent) => {
    if (key === signInKey && newValue !== null && newValue !== officer) listener()
  }
  window.addEventListener('storage', hear)
  return () => window.removeEventListener('storage', hear)
}
