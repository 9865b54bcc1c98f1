// Which of a form's drafts a window opens. A draft's key is the form's name, a tilde, and a random part.
import type { KeptDraft } from '../api/drafts'
import { newKey } from '../api/idempotency'

export const newDraftKey = (name: string) => `${name}~${newKey().slice(0, 12)}`

const nameOfDraft = (key: string) => key.replace(/~.*/, '')

const storageKey = (name: string) => `vungxa.draft.${name}`
const lockName = (key: string) => `vungxa.draft.${key}`

/** The choice is in the tab's storage, because the tab may have to reload on its way to the form. */
const chosenKey = 'vungxa.chosenDraft'

/** Makes the form that opens next continue this draft, even if it is parked or open in another tab. */
export function chooseDraft(key: string): void {
  sessionStorage.setItem(chosenKey, key)
}

/** The key of the chosen draft, for a page that has to open its dialog first. */
export const chosenDraft = () => sessionStorage.getItem(chosenKey)

/** Marks a draft as this tab's, until the returned function is called. The tab remembers it through a reload. */
export function claimDraft(key: string): () => void {
  const name = nameOfDraft(key)
  sessionStorage.setItem(storageKey(name), key)
  let release = () => {}
  const released = new Promise<void>((resolve) => (release = resolve))
  if ('locks' in navigator) void navigator.locks.request(lockName(key), { mode: 'shared' }, () => released)
  return () => {
    release()
    if (sessionStorage.getItem(storageKey(name)) === key) sessionStorage.removeItem(storageKey(name))
  }
}

/**
 * Returns the draft that the officer chose, or the one that this tab had, or the newest that isn't parked. It passes
 * over those that other tabs have open. Another browser may open the same draft, and then continues it as a copy.
 */
export async function pickDraft(name: string, drafts: KeptDraft[]): Promise<KeptDraft | undefined> {
  const own = drafts.filter(({ key, locked }) => nameOfDraft(key) === name && locked !== true)
  const wanted = own.find(({ key }) => key === chosenDraft())
  if (wanted !== undefined) {
    sessionStorage.removeItem(chosenKey)
    return wanted
  }
  const held = 'locks' in navigator ? ((await navigator.locks.query()).held ?? []) : []
  const free = own.filter(({ key }) => !held.some((lock) => lock.name === lockName(key)))
  const last = sessionStorage.getItem(storageKey(name))
  return free.find(({ key }) => key === last) ?? free.find(({ parked }) => parked !== true)
}
