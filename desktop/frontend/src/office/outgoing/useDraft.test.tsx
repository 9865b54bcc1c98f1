import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Rec } from '../../base/api/types'
import { boat, boats as collection, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { useDraft } from './useDraft'

const key = `${collection.id}.${boat().id}`

function Probe({ record }: { record: Rec }) {
  const form = useDraft({ schema, collection, record, recent: [] })
  const name = collection.title
  return (
    form.ready && (
      <>
        <input value={form.draft[name]} onChange={(event) => form.type({ [name]: event.currentTarget.value })} />
        <button onClick={() => void form.save(false)}>save</button>
      </>
    )
  )
}

it('keeps the typing when the window closes, but not that of a restricted document', async () => {
  for (const secret of [false, true]) {
    const { api, unmount } = await draw(<Probe record={{ ...boat(), secret }} />)
    await userEvent.type(await screen.findByRole('textbox'), '!')
    window.dispatchEvent(new Event('pagehide'))
    expect(vi.mocked(api.keepDraft).mock.calls.map(([name]) => name)).toEqual(secret ? [] : [key])
    unmount()
  }
})

it('saves kept typing on the version that it was made on, and then forgets it', async () => {
  const edits = { [collection.title]: 'Gõ dở' }
  const api = fakeApi({
    draft: () => Promise.resolve({ edits, version: 'older' }),
    change: vi.fn(() => Promise.resolve(boat())),
  })
  const { unmount } = await draw(<Probe record={boat()} />, { api })
  await screen.findByDisplayValue('Gõ dở')
  await userEvent.click(screen.getByRole('button'))
  await waitFor(() => expect(screen.queryByDisplayValue('Gõ dở')).toBeNull())
  expect(api.change).toHaveBeenCalledWith(collection.id, boat().id, { version: 'older', values: edits })
  unmount()
  expect(api.dropDraft).toHaveBeenCalledWith(key)
})
