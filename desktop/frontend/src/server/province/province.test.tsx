import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import { draw, fakeApi } from '../../testkit/render'
import { CommunesPage } from './CommunesPage'
import { JoinPage } from '../../peers/joining/provincejoin/JoinPage'
import type { ProvinceCommune, ProvinceCommunes } from './calls'
import type { Joining } from '../../peers/joining/provincejoin/calls'

const commune = (name: string, state: ProvinceCommune['state']): ProvinceCommune => ({
  code: name,
  name,
  state,
  until_ms: Date.UTC(2026, 11, 24),
  asked_ms: null,
  joined_ms: Date.UTC(2026, 10, 2),
  machine: 'Máy chính',
  others: 0,
})
const province: ProvinceCommunes = {
  name: 'Tỉnh Cao Bằng',
  address: '10.0.0.1',
  ports: ['tcp/8740'],
  key: 'here',
  open_ms: null,
  requests: 0,
  communes: [commune('Xã Bảo Lâm', 'waits'), commune('Xã Lý Bôn', 'joined'), commune('Xã Yên Thổ', 'uninvited')],
}

it('certifies who waits by one passphrase, and invites by a printed letter', async () => {
  const certify = vi.fn(() => Promise.resolve({ certified: 1, answers: 0, problems: [] }))
  const invite = vi.fn(() => Promise.resolve({ communes: ['Xã Yên Thổ'] }))
  const letters = vi.fn(() => Promise.resolve({ html: '<p>thư</p>' }))
  await draw(<CommunesPage />, {
    api: fakeApi({ province: () => Promise.resolve(province), certify, invite, letters }),
  })
  await userEvent.type(await screen.findByLabelText('Câu mật khẩu của khóa tỉnh'), 'một câu dài{Enter}')
  expect(await screen.findByText('Đã chứng nhận 1 văn phòng.')).toBeDefined()
  expect(certify).toHaveBeenCalledExactlyOnceWith({ passphrase: 'một câu dài' })
  await userEvent.type(screen.getByLabelText('Tìm xã'), 'yen tho')
  const row = screen.getByRole('row', { name: /Xã Yên Thổ/ })
  expect(screen.queryByRole('row', { name: /Lý Bôn/ })).toBeNull()
  await userEvent.click(within(row).getByRole('button', { name: /^Mời/ }))
  await waitFor(() => expect(letters).toHaveBeenCalledWith(['Xã Yên Thổ']))
  expect(invite).toHaveBeenCalledWith({ communes: ['Xã Yên Thổ'], days: 30, address: '10.0.0.1' })
})

it('names the UDP port as optional', async () => {
  const ports = ['tcp/8740', 'udp/8740', 'tcp/8741']
  await draw(<CommunesPage />, { api: fakeApi({ province: () => Promise.resolve({ ...province, ports }) }) })
  expect(await screen.findByText(/phải mở các cổng: tcp\/8740, tcp\/8741\. Không bắt buộc: mở udp\/8740/)).toBeDefined()
})

it('says that a forgotten office waits to be taken back, and not that it was never invited', async () => {
  const communes = [...province.communes, { ...commune('Xã Cô Ba', 'uninvited'), forgotten: true }]
  await draw(<CommunesPage />, { api: fakeApi({ province: () => Promise.resolve({ ...province, communes }) }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Chờ nhận lại 1' }))
  expect(screen.getByRole('button', { name: 'Chưa mời 1' })).toBeDefined()
  expect(screen.getByText('chờ được nhận lại sau khi khôi phục máy chủ')).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Xem để nhận lại: Xã Cô Ba' }))
  expect(location.pathname).toBe('/handed-back')
})

it('names the province that has answered, and enters only when somebody agrees', async () => {
  const asks = { vi: 'Vào Tỉnh Cao Bằng? Hồ sơ của văn phòng này sẽ được gửi tới đó.', en: '' }
  const offered: Joining = {
    province: '',
    can: true,
    since_ms: 1,
    why: asks,
    offer: 'Tỉnh Cao Bằng',
    on_stick: '',
    clock: null,
  }
  const enterProvince = vi.fn(() =>
    Promise.resolve({ ...offered, since_ms: null, offer: '', province: 'Tỉnh Cao Bằng' }),
  )
  await draw(<JoinPage />, { api: fakeApi({ joining: () => Promise.resolve(offered), enterProvince }) })
  expect(await screen.findByText(asks.vi)).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Kết nối với Tỉnh Cao Bằng' }))
  expect(enterProvince).toHaveBeenCalledWith('Tỉnh Cao Bằng')
})

it('joins by the code, and shows why the province refuses', async () => {
  const none: Joining = { province: '', can: true, since_ms: null, why: null, offer: '', on_stick: '', clock: null }
  const answers = [
    () => Promise.reject(new Problem('forbidden', 403, 'Thư mời này là của Xã Lý Bôn.')),
    () => Promise.resolve({ ...none, province: 'Tỉnh Cao Bằng' }),
  ]
  const join = vi.fn(() => (answers.shift() ?? (() => Promise.resolve(none)))())
  await draw(<JoinPage />, { api: fakeApi({ joining: () => Promise.resolve(none), join }) })
  await userEvent.type(await screen.findByLabelText('Mã trên thư mời'), '10.0.0.1/abcd{Enter}')
  expect(await screen.findByText('Thư mời này là của Xã Lý Bôn.')).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Kết nối với tỉnh' }))
  expect(await screen.findByText('Đã kết nối với Tỉnh Cao Bằng.')).toBeDefined()
})
