// The node's drafts of one officer, in memory.
import { cleanup, screen, waitFor } from '@testing-library/react'
import { expect } from 'vitest'
import type { KeptDraft } from '../base/api/drafts'
import type { FakeApi } from './calls'

export function keptDraft(key: string, form: object, more: Partial<KeptDraft> = {}): KeptDraft {
  return { key, form: form as KeptDraft['form'], revision: 1, title: key, address: '/', at_ms: 0, ...more }
}

/** Returns the calls for `fakeApi`, and `kept`, which holds the drafts with the newest first. */
export function fakeDrafts(...kept: KeptDraft[]) {
  const remove = (matches: (draft: KeptDraft) => boolean) => {
    const at = kept.findIndex(matches)
    if (at >= 0) kept.splice(at, 1)
  }
  const calls: Pick<FakeApi, 'drafts' | 'keepForm' | 'dropForm'> = {
    drafts: () => Promise.resolve([...kept]),
    keepForm: ({ key, form, replaces, ...rest }) => {
      remove((draft) => draft.key === key)
      remove((draft) => draft.key === replaces?.key && draft.revision === replaces.revision)
      kept.unshift(keptDraft(key, form, rest))
      return Promise.resolve(undefined)
    },
    dropForm: ({ key, revision }) => {
      remove((draft) => draft.key === key && draft.revision <= revision)
      return Promise.resolve(undefined)
    },
  }
  return { kept, calls }
}

/** Closes the page, waits for its one draft, and opens the form again until it continues that draft. */
export async function reopen(kept: KeptDraft[], open: () => Promise<unknown>) {
  cleanup()
  await waitFor(() => expect(kept).toHaveLength(1))
  await open()
  await screen.findByRole('button', { name: 'Bỏ bản nháp' })
}
