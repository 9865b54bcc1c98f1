import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import type { HandedBack } from '../../base/api/handback'
import { draw, fakeApi } from '../../testkit/render'
import { HandedBackPage } from './HandedBackPage'

const first = { code: '01290', name: 'Xã Bảo Lâm' }
const second = { code: '01294', name: 'Xã Lý Bôn' }
const third = { code: '01297', name: 'Xã Nam Quang' }
const waiting: HandedBack = {
  offices: [{ id: 'o1', commune: third, machine: 'Máy chính', joined_ms: 1_790_000_000_000, rival: true }],
  decisions: [
    {
      id: 'd1',
      kind: { vi: 'Tỉnh hỏi', en: '' },
      title: 'Cầu?',
      at_ms: 1_790_000_000_000,
      change: 'sent',
      holders: [first],
      lacking: [second, third],
      withdrawable: true,
      note: { vi: 'Chỉ khôi phục được một phần.', en: '' },
    },
  ],
}

async function open() {
  const api = fakeApi({
    handedBack: vi.fn(() => Promise.resolve(waiting)),
    decideHandedBack: vi.fn(() => Promise.resolve(waiting)),
    takeOfficeBack: vi.fn(() => Promise.resolve(waiting)),
  })
  await draw(<HandedBackPage />, { api })
  await screen.findByText('Xã Bảo Lâm')
  return { api, user: userEvent.setup() }
}

test('a confirmed decision goes only to the communes that stay ticked', async () => {
  const { api, user } = await open()
  await user.click(screen.getByRole('button', { name: 'Xác nhận: Tỉnh hỏi: Cầu?' }))
  await user.click(await screen.findByRole('checkbox', { name: third.name }))
  await user.click(screen.getByRole('button', { name: 'Xác nhận' }))
  const verdict = { id: 'd1', accept: true, communes: [second.code] }
  await waitFor(() => expect(api.decideHandedBack).toHaveBeenCalledWith(verdict))
})

test('the confirmation says what it recovers', async () => {
  const { user } = await open()
  await user.click(screen.getByRole('button', { name: 'Xác nhận: Tỉnh hỏi: Cầu?' }))
  expect(await screen.findByText('Chỉ khôi phục được một phần.')).toBeTruthy()
})

test('a withdrawal asks first, and passes nothing on', async () => {
  const { api, user } = await open()
  await user.click(screen.getByRole('button', { name: 'Thu hồi: Tỉnh hỏi: Cầu?' }))
  await user.click(await screen.findByRole('button', { name: 'Thu hồi' }))
  await waitFor(() => expect(api.decideHandedBack).toHaveBeenCalledWith({ id: 'd1', accept: false, communes: [] }))
})

test('an office is taken back with one click, beside a warning of its rival', async () => {
  const { api, user } = await open()
  expect(screen.getByText(/còn một máy chính khác/)).toBeTruthy()
  await user.click(screen.getByRole('button', { name: 'Nhận lại: Xã Nam Quang · Máy chính' }))
  await waitFor(() => expect(api.takeOfficeBack).toHaveBeenCalledWith({ id: 'o1', accept: true }))
})
