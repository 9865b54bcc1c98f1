import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { nodeState } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { FromCentre } from './FromCentre'
import type { Message } from './calls'
import type { FakeApi } from '../../../testkit/calls'

const request: Message = {
  id: 'report/a',
  kind: 'report',
  title: 'Đàn gia súc',
  edition: 'first',
  state: 'waiting',
  communes: 0,
  arrived: 0,
  sent_ms: Date.parse('2026-11-23T09:00+07:00'),
  communes_due_ms: Date.parse('2026-12-20T17:00+07:00'),
  withdrawn: false,
  amended: false,
}

async function show(...messages: Message[]) {
  const passOn = vi.fn<FakeApi['passOn']>(() => Promise.resolve({ messages }))
  const node: FakeApi['node'] = () => Promise.resolve({ ...nodeState, role: 'province' })
  await draw(<FromCentre />, { api: fakeApi({ node, passOn, fromCentre: () => Promise.resolve({ messages }) }) })
  return passOn
}

const press = async (name: string) => userEvent.click(await screen.findByRole('button', { name }))

it('sends an earlier deadline, and keeps an impossible one in the form', async () => {
  const passOn = await show(request)
  await press('Xem và chuyển')
  const due = await screen.findByLabelText('Hạn của các xã')
  await userEvent.clear(due)
  await userEvent.paste('31/11/2026')
  await press('Chuyển xuống xã')
  expect(passOn).not.toHaveBeenCalled()
  await userEvent.clear(due)
  await userEvent.paste('18/12/2026 16:00')
  await press('Chuyển xuống xã')
  const due_ms = Date.parse('2026-12-18T16:00+07:00')
  expect(passOn.mock.calls).toEqual([[{ id: 'report/a', edition: 'first', communes: [], due_ms }]])
})

it('asks for neither communes nor a deadline when a withdrawal waits', async () => {
  const passOn = await show({ ...request, withdrawn: true, holders: ['01290'], communes: 1 })
  await press('Xem và chuyển')
  await screen.findByRole('button', { name: 'Thu hồi ở các xã' })
  expect(screen.queryByRole('textbox')).toBeNull()
  await press('Không chuyển')
  expect(passOn.mock.calls).toEqual([[{ id: 'report/a', edition: 'first', decline: true }]])
})

it('folds away what has been decided', async () => {
  await show({ ...request, state: 'passed', communes: 3, arrived: 2 })
  await screen.findByText('Trung ương gửi xuống')
  expect(screen.queryByRole('row')).toBeNull()
  await press('xem tất cả (1)')
  expect(screen.getByText(/2 trên 3 xã đã nhận/)).toBeDefined()
})

it('warns of a deadline that is later than the centre’s', async () => {
  await show({ ...request, due_ms: Date.parse('2026-12-20T17:00+07:00') })
  await press('Xem và chuyển')
  const due = await screen.findByLabelText('Hạn của các xã')
  expect(screen.queryByText(/muộn hơn hạn của trung ương/)).toBeNull()
  await userEvent.clear(due)
  await userEvent.paste('21/12/2026 08:00')
  await screen.findByText(/muộn hơn hạn của trung ương/)
})
