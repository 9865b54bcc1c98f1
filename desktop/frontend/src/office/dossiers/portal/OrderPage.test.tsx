import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { fakeDrafts, reopen } from '../../../testkit/drafts'
import { boat, boats, field, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { officialField } from './entry'
import { OrderPage } from './OrderPage'
import type { FakeApi } from '../../../testkit/calls'

it('keeps the changed order until it is saved', async () => {
  const { kept, calls } = fakeDrafts()
  const create = vi.fn<FakeApi['create']>(() => Promise.resolve(boat({})))
  const pack = { ...schema, collections: [{ ...boats, fields: [field(officialField, 'text')] }] }
  const open = () => draw(<OrderPage schema={pack} />, { api: fakeApi({ ...calls, create }) })
  await open()
  await userEvent.type(await screen.findByLabelText(/^Tên hệ thống cần nhập/), 'Cổng của tỉnh')
  await reopen(kept, open)
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(kept).toEqual([]))
  expect(create.mock.calls[0]?.[1]).toMatchObject({ HeThong: 'Cổng của tỉnh' })
})
