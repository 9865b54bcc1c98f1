import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { signedInAs } from '../../../testkit/signedIn'
import { KeysPage } from './KeysPage'
import { LockGate } from './LockGate'
import type { OfficeSheet } from './calls'
import type { FakeApi } from '../../../testkit/calls'

const pc = { device: 'd2', name: 'Máy số 2', marked: false, lost: false, current: false, day: '2026-11-02' }
const sharing = { shares: true, day: '2026-12-01', key: 'k2', machines: [pc] }

async function drawKeys(office: Partial<OfficeSheet>, answers: Partial<FakeApi> = {}) {
  const api = fakeApi({
    keyHolders: () => Promise.resolve({ officers: [], max_officers: 12, province: false, others: [] }),
    officeSheet: () => Promise.resolve({ main: true, visited: false, shares: false, machines: [], ...office }),
    ...answers,
  })
  await draw(signedInAs(<KeysPage />), { api })
  return api
}

const press = async (name: string) => userEvent.click(await screen.findByRole('button', { name }))
const typePassword = () => userEvent.type(screen.getByLabelText(/^Mật khẩu của bạn/), 'mùa lúa{Enter}')

it('moves an office to one sheet, and leads on to the slips', async () => {
  const api = await drawKeys({}, { renewSheet: vi.fn(() => Promise.resolve({})) })
  await press('Chuyển sang dùng chung')
  await press('Tôi đã in hoặc chép xong')
  await screen.findByText(/Nếu mất điện giữa chừng, hãy giữ cả hai tờ/)
  await userEvent.keyboard('000014')
  await typePassword()
  await screen.findByRole('link', { name: /in phiếu đăng nhập/ })
  const sheet = { code: '000014-006697', typed: '000014' }
  expect(api.renewSheet).toHaveBeenCalledExactlyOnceWith({ password: 'mùa lúa', sheet, shared: true })
})

const oldHolds = /chưa chuyển sang dùng chung, nên hãy giữ tờ hiện có/
const newHolds = /Tờ trước đó của máy này.*chỉ còn mở được các bản sao lưu cũ/

it.each([
  ['before', {}, oldHolds, newHolds],
  ['after', sharing, newHolds, oldHolds],
])('says which sheet holds if the power failed %s the move took effect', async (_, office, said, unsaid) => {
  await drawKeys(office)
  await screen.findByText(said)
  expect(screen.queryByText(unsaid)).toBeNull()
})

it('names a machine that has a former sheet, and makes its code', async () => {
  const made = { code: '111111-222222', machine: pc.name, lost: true }
  const api = await drawKeys(sharing, { machineRecoveryCode: vi.fn(() => Promise.resolve(made)) })
  await screen.findByText('Tờ cũ, in ngày 02/11/2026')
  await press('Cấp mã mở một máy khác')
  await userEvent.type(screen.getByLabelText('Mã trên tờ khôi phục của văn phòng'), '000014')
  await typePassword()
  await screen.findByText('222222')
  await screen.findByText(/đã được báo mất/)
  const request = { machine: 'd2', sheet: '000014', request: '', password: 'mùa lúa' }
  expect(vi.mocked(api.machineRecoveryCode).mock.calls[0]?.[0]).toEqual(request)
})

it('offers nothing with the sheet on a page that another machine shows', async () => {
  await drawKeys({ ...sharing, visited: true })
  await screen.findByText(/đang được mở từ máy khác/)
  expect(screen.queryByRole('button', { name: /tờ khôi phục|Cấp mã/ })).toBeNull()
})

it('confirms on a marked machine the sheet that it has shown', async () => {
  const api = await drawKeys({ ...sharing, main: false, todo: 'confirm' })
  await screen.findByRole('button', { name: 'Cho tờ đó mở máy này' })
  await typePassword()
  expect(api.confirmOfficeSheet).toHaveBeenCalledExactlyOnceWith({ key: 'k2', password: 'mùa lúa' })
})

it('protects a PC with only a password once its office has a sheet', async () => {
  const protection = () => Promise.resolve({ protected: false, demo: false })
  const api = await drawKeys({ ...sharing, main: false }, { protection })
  await press('Bật bảo vệ')
  await typePassword()
  expect(api.protect).toHaveBeenCalledExactlyOnceWith({ password: 'mùa lúa' })
  expect(api.newRecoveryCode).not.toHaveBeenCalled()
})

it('tells whoever is at a locked PC not to type the sheet, and resets no password there', async () => {
  const api = fakeApi({
    lockState: () => Promise.resolve({ locked: true, protected: true, proxied: false }),
    recoveryRequest: () => Promise.resolve({ request: '', office: '333333-444444', office_day: '2026-12-01' }),
  })
  await draw(
    <LockGate api={api} officer={null} onEnter={vi.fn()}>
      {() => null}
    </LockGate>,
    { api },
  )
  await press('Quên mật khẩu?')
  await screen.findByText(/Đừng gõ tờ khôi phục/)
  await screen.findByText('444444')
  expect(screen.queryByRole('checkbox')).toBeNull()
  await userEvent.keyboard('000014')
  await press('Mở khóa')
  await waitFor(() => expect(api.unlock).toHaveBeenCalledWith({ code: '000014' }))
})
