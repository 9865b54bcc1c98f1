// The header half of a session. The cookie half is HttpOnly and never seen here.
// The secret lives in sessionStorage: another tab, port or user does not have it.
import type { Officer, SignedIn } from './types'

const key = 'vungxa.session'
const lastOfficerKey = 'vungxa.lastOfficer'

export type StoredSession = {
  secret: string
  officer: Officer
  passwordSet: boolean
  /** Signed in by a code: a password can be set without the old one. */
  byCode: boolean
}

export function readSession(): StoredSession | null {
  const text = sessionStorage.getItem(key)
  if (text === null) return null
  try {
    return JSON.parse(text) as StoredSession
  } catch {
    sessionStorage.removeItem(key)
    return null
  }
}

export function writeSession(session: StoredSession | null): void {
  if (session === null) sessionStorage.removeItem(key)
  else {
    sessionStorage.setItem(key, JSON.stringify(session))
    sessionStorage.setItem(lastOfficerKey, session.officer.id)
  }
}

/** Who has last worked in this tab, and so has chosen its address. That outlasts her session and a reload. */
export const readLastOfficer = () => sessionStorage.getItem(lastOfficerKey)

const pendingKey = 'vungxa.pending'

/** A sign-in that still owes a step. It outlasts a reload, since the one-time code that began it is used up. */
export function readPending(): SignedIn | null {
  return JSON.parse(sessionStorage.getItem(pendingKey) ?? 'null') as SignedIn | null
}

export function writePending(pending: SignedIn | null): void {
  if (pending === null) sessionStorage.removeItem(pendingKey)
  else sessionStorage.setItem(pendingKey, JSON.stringify(pending))
}

/** The secret of the setup link. It stays in the address, because the page may be reloaded before setup is done. */
export function setupSecret(location: Location): string | null {
  return new URLSearchParams(location.hash.slice(1)).get('setup')
}

/** The one-time code of a sign-in link, or of its end from the # on; null where there is none. */
export function codeOfLink(link: string): string | null {
  return new URLSearchParams(link.slice(link.indexOf('#') + 1)).get('code')
}

/** Takes the one-time code out of the address bar, so that it stays in no history. */
export function takeSignInCode(location: Location, history: History): string | null {
  const code = codeOfLink(location.hash)
  if (code === null) return null
  history.replaceState(null, '', location.pathname + location.search)
  return code
}

const homeKey = 'vungxa.home'

/** Notes from which page of this machine another one's was opened, and takes that out of the address. */
export function takeHome(location: Location, history: History): void {
  const home = new URLSearchParams(location.hash.slice(1)).get('home')
  if (home === null) return
  history.replaceState(null, '', location.pathname + location.search)
  if (/^http:\/\/(127\.0\.0\.1|localhost):\d{1,5}$/.test(home)) sessionStorage.setItem(homeKey, home)
}

/** The page of this machine, where this one is another's. */
export const readHome = () => sessionStorage.getItem(homeKey)
