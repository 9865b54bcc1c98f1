import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Move } from '../../../base/api/types'
import { fakeDrafts } from '../../../testkit/drafts'
import { boat, boats, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { DraftForm } from './DraftForm'

it('asks about a leader’s objection before a draft is signed', async () => {
  const sign = { id: 'sign', label: { vi: 'Ký', en: 'Sign' } } as Move
  const objection = { label: { vi: 'Bị trả lại', en: 'Sent back' }, officer: 'Thủy', note: 'Thiếu số liệu' }
  const record = { ...boat({ NoiDung: 'Xã có ba cầu treo.' }), moves: [sign], objection } as ReturnType<typeof boat>
  const api = fakeApi({
    ...fakeDrafts().calls,
    change: () => Promise.resolve(record),
    move: vi.fn(() => Promise.resolve(record)),
  })
  await draw(<DraftForm {...{ schema, record }} collection={boats} recent={[]} office={undefined} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'sign' }))
  await screen.findByText(/Bị trả lại · Thiếu số liệu/)
  expect(api.move).not.toHaveBeenCalled()
  await userEvent.click(screen.getByRole('button', { name: 'sign' }))
  await waitFor(() => expect(api.move).toHaveBeenCalledOnce())
})

it.each([
  ['sign', 'Thu nhỏ để sửa', 'Phóng to'],
  ['submit', 'Phóng to', 'Thu nhỏ để sửa'],
])('sizes a colleague’s draft for whoever may %s it, and lets her change that', async (id, offered, opposite) => {
  const record = boat({ NguoiSoan: 'somebody-else' }, { moves: [{ id, label: { vi: id, en: id } } as Move] })
  const api = fakeApi(fakeDrafts().calls)
  await draw(<DraftForm {...{ schema, record }} collection={boats} recent={[]} office={undefined} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: offered }))
  expect(screen.getByRole('button', { name: opposite })).toBeDefined()
})
