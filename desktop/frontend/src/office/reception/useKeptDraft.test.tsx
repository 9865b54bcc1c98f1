import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Api } from '../../base/api/client'
import { draw, fakeApi } from '../../testkit/render'
import { useKeptDraft } from './useKeptDraft'

const empty = { name: '' }
const always = () => true

function Name() {
  const { draft, set } = useKeptDraft('name', empty, always)
  return draft && <input value={draft.name} onChange={(event) => set({ name: event.currentTarget.value })} />
}

const closingAsks = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }))
const keepNow = () => window.dispatchEvent(new Event('pagehide'))

it('asks before the window closes only while the node can’t keep the draft', async () => {
  const keepDraft = vi.fn<Api['keepDraft']>().mockRejectedValue(new Error('locked'))
  await draw(<Name />, { api: fakeApi({ draft: () => Promise.resolve(null), keepDraft }) })
  await userEvent.type(await screen.findByRole('textbox'), 'Ba')
  expect(closingAsks()).toBe(false)
  keepNow()
  await waitFor(() => expect(closingAsks()).toBe(true))
  keepDraft.mockResolvedValue(undefined)
  keepNow()
  await waitFor(() => expect(closingAsks()).toBe(false))
  expect(keepDraft).toHaveBeenLastCalledWith('name', { name: 'Ba' })
})
