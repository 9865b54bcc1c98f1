import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Rec } from '../../../base/api/types'
import { boat, boats as collection, schema } from '../../../testkit/pack'
import { fakeDrafts, keptDraft } from '../../../testkit/drafts'
import { draw, fakeApi } from '../../../testkit/render'
import { useDraft } from './useDraft'

const key = `${collection.id}.${boat().id}`

function Probe({ record }: { record: Rec }) {
  const form = useDraft({ schema, collection, record, recent: [] })
  const name = collection.title
  return (
    form.kept.ready && (
      <>
        <input value={form.draft[name]} onChange={(event) => form.type({ [name]: event.currentTarget.value })} />
        <button onClick={() => void form.save(false)}>save</button>
      </>
    )
  )
}

it('keeps the typing when the window closes, and names the register so that the node can encrypt it', async () => {
  const { calls, kept } = fakeDrafts()
  await draw(<Probe record={boat()} />, { api: fakeApi(calls) })
  await userEvent.type(await screen.findByRole('textbox'), '!')
  window.dispatchEvent(new Event('pagehide'))
  expect(kept).toMatchObject([{ register: collection.id, key: expect.stringContaining(key) as string }])
})

it('saves kept typing on the version that it was made on, and then forgets it', async () => {
  const edits = { [collection.title]: 'Gõ dở' }
  const { calls, kept } = fakeDrafts(keptDraft(key, { edits, version: 'older' }))
  const api = fakeApi({
    ...calls,
    change: vi.fn(() => Promise.resolve(boat())),
  })
  const { unmount } = await draw(<Probe record={boat()} />, { api })
  await screen.findByDisplayValue('Gõ dở')
  await userEvent.click(screen.getByRole('button'))
  await waitFor(() => expect(screen.queryByDisplayValue('Gõ dở')).toBeNull())
  expect(api.change).toHaveBeenCalledWith(collection.id, boat().id, { version: 'older', values: edits })
  unmount()
  expect(kept).toEqual([])
})
