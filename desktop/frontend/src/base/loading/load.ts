// Loads a part of the page's code. The texts use it too, so it imports nothing that draws.
import i18next from 'i18next'
import { Problem } from '../api/problem'

/** The HTML standard prescribes a TypeError for a module that can't be fetched. */
export const isMissingPart = (error: unknown) => error instanceof TypeError

let missing = false
const listeners = new Set<() => void>()

/** Whether a part couldn't be loaded. `MissingPartNotice` shows it. */
export const missingPart = {
  get: () => missing,
  set: (value: boolean) => {
    missing = value
    listeners.forEach((listener) => listener())
  },
  subscribe: (listener: () => void) => {
    listeners.add(listener)
    return () => void listeners.delete(listener)
  },
}

/**
 * Use it as `load(() => import('./part'))`. If the node doesn't give the part, it rejects with a `Problem`, and the
 * page offers to reload itself, unless the part is for work in the `background`.
 */
export async function load<Module>(importer: () => Promise<Module>, { background = false } = {}): Promise<Module> {
  try {
    return await importer()
  } catch (cause) {
    if (!isMissingPart(cause)) throw cause
    if (!background) missingPart.set(true)
    throw Object.assign(new Problem('unreachable', 0, i18next.t('loading.failed')), { cause })
  }
}
