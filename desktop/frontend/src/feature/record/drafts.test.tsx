import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Rec } from '../../base/api/types'
import { fakeDrafts } from '../../testkit/drafts'
import { boat, boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { RecordForm } from './RecordForm'
import type { FakeApi } from '../../testkit/calls'

const nothing = () => undefined
const titleInput = () => document.getElementById(`field-${boats.title}`) as HTMLInputElement

const open = (record: Rec | null, calls: Partial<FakeApi>) =>
  draw(<RecordForm schema={schema} collection={boats} record={record} onSaved={nothing} onCancel={nothing} />, {
    api: fakeApi(calls),
  })

it("saves an edit's draft on its own version, and sends none of the fields that a colleague has changed", async () => {
  const { calls, kept } = fakeDrafts()
  const before = await open(boat(), calls)
  await userEvent.type(titleInput(), '!')
  const typed = titleInput().value
  before.unmount()

  const other = boats.fields.find(({ name, type }) => type === 'text' && name !== boats.title)?.name ?? ''
  const change = vi.fn<FakeApi['change']>(() => Promise.resolve(boat()))
  await open({ ...boat({ [other]: 'Đồng nghiệp' }), version: 'newer' }, { ...calls, change })
  await screen.findByDisplayValue(typed)
  screen.getByDisplayValue('Đồng nghiệp')
  screen.getByText(/vừa đổi ở nơi khác/)
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(kept).toEqual([]))
  expect(change.mock.lastCall?.[2]).toEqual({ version: boat().version, values: { [boats.title]: typed } })
})

it('leaves no draft of a form that was opened and not changed', async () => {
  const { calls, kept } = fakeDrafts()
  const { unmount } = await open(boat(), calls)
  await userEvent.type(titleInput(), '!{Backspace}')
  unmount()
  expect(kept).toEqual([])
})

it("keeps a new record's idempotency key with its draft", async () => {
  const { calls, kept } = fakeDrafts()
  const before = await open(null, calls)
  await userEvent.type(titleInput(), 'A')
  before.unmount()
  const key = kept[0]?.form.key
  const after = await open(null, calls)
  await screen.findByDisplayValue('A')
  await userEvent.type(titleInput(), 'B')
  after.unmount()
  expect(key).toMatch(/^\w{32}$/)
  expect(kept).toMatchObject([{ form: { key, edits: { [boats.title]: 'AB' } } }])
})
