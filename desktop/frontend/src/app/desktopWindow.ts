// What the desktop window calls before it reloads or closes the page (desktop/window/inpage/leaving.js).
// The window is updated separately from the page, so these names must stay.
import type { Api } from '../base/api/client'
import { readPending, writePending } from '../base/api/session'
import { prepareReload } from '../base/loading/reload'
import { signInCalls } from '../machine/accounts/signin/calls'

export const forDesktopWindow = (api: Api, removePages: () => void) => ({
  prepareReload,
  /** Removes the pages, which send their drafts as they go, and then ends the session or a half-finished sign-in. */
  async close() {
    const pending = readPending()
    writePending(null)
    removePages()
    await Promise.all([api.signOut(), pending && api.with(signInCalls).abandonSession(pending.secret)])
  },
})
