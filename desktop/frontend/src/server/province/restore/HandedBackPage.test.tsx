import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { HandedBackPage } from './HandedBackPage'
import type { HandedBack } from './calls'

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

async function open(offices = waiting.offices) {
  const api = fakeApi({
    handedBack: vi.fn(() => Promise.resolve({ ...waiting, offices })),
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

test('an office is taken back with one click, beside a warning of another that is forgotten too', async () => {
  const { api, user } = await open()
  expect(screen.getByText(/còn một máy chính khác/)).toBeTruthy()
  await user.click(screen.getByRole('button', { name: 'Nhận lại: Xã Nam Quang · Máy chính' }))
  await waitFor(() => expect(api.takeOfficeBack).toHaveBeenCalledWith({ id: 'o1', accept: true }))
})

const joined_ms = 1_790_000_900_000
const contested = waiting.offices.map((office) => ({
  ...office,
  device: '0a1b2c3d4e5f',
  needs_passphrase: true,
  rivals: [
    { device: 'm', name: 'Máy lạ', main: true, joined_ms },
    { device: 'p1', name: 'PC lạ', joined_ms },
    { device: 'p2', name: 'PC cũ', joined_ms },
  ],
}))

async function choose(name: RegExp) {
  const { api, user } = await open(contested)
  await user.click(screen.getByRole('button', { name: 'Nhận lại: Xã Nam Quang · Máy chính' }))
  const submit = await screen.findByRole<HTMLButtonElement>('button', { name: 'Giữ văn phòng này' })
  await user.click(submit)
  expect(api.takeOfficeBack).not.toHaveBeenCalled()
  await user.click(screen.getByRole('radio', { name }))
  return { api, user, submit }
}

test('keeping the forgotten office names the machines that are revoked, and needs the passphrase', async () => {
  const { api, user } = await choose(/^Máy chính \(mã máy 0a1b2c3d…/)
  expect(screen.getByText(/bị cắt vĩnh viễn: Máy lạ, PC lạ, PC cũ\./)).toBeTruthy()
  await user.click(screen.getByRole('checkbox', { name: 'PC cũ' }))
  expect(screen.getByText(/bị cắt vĩnh viễn: Máy lạ, PC lạ\./)).toBeTruthy()
  await user.type(screen.getByLabelText(/Câu mật khẩu/), 'bí mật{Enter}')
  const verdict = { id: 'o1', accept: true, revoke_rivals: true, keep: ['p2'], passphrase: 'bí mật' }
  await waitFor(() => expect(api.takeOfficeBack).toHaveBeenCalledWith(verdict))
})

test('keeping the rival refuses the forgotten office', async () => {
  const { api, user, submit } = await choose(/^Máy lạ/)
  await user.click(submit)
  await waitFor(() => expect(api.takeOfficeBack).toHaveBeenCalledWith({ id: 'o1', accept: false }))
})
