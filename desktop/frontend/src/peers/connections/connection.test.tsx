import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { components } from '../../base/api/schema'
import { draw, fakeApi } from '../../testkit/render'
import { AddressesPage } from '../addresses/AddressesPage'
import { Connection } from './Connection'

type Schemas = components['schemas']

const way: Schemas['Way'] = {
  server: 'a',
  address: 'https://tinh.example',
  kind: 'websocket',
  proxy: 'proxy:3128',
  source: 'announced',
  worked: false,
}
const stored = { address: '', proxy: 'proxy:3128', proxy_user: 'xa', has_password: true, ways: [way] }

it('says why a way fails, and saves a new password for the proxy', async () => {
  const changeConnection = vi.fn(() => Promise.resolve(stored))
  const probeWay = vi.fn(() => Promise.resolve({ works: false, vi: 'Proxy đòi mật khẩu.', en: '' }))
  await draw(<Connection joined />, {
    api: fakeApi({ connection: () => Promise.resolve(stored), changeConnection, probeWay }),
  })
  await userEvent.click(screen.getByText('Proxy và địa chỉ máy chủ'))
  await userEvent.click(await screen.findByRole('button', { name: 'Kiểm tra' }))
  expect(await screen.findByText('Proxy đòi mật khẩu.')).toBeDefined()
  expect(probeWay).toHaveBeenCalledExactlyOnceWith(way)
  await userEvent.type(screen.getByLabelText('Mật khẩu proxy'), 'mới{Enter}')
  expect(await screen.findByText('Đã lưu.')).toBeDefined()
  expect(changeConnection).toHaveBeenCalledExactlyOnceWith({
    address: '',
    proxy: 'proxy:3128',
    proxy_user: 'xa',
    proxy_password: 'mới',
  })
  expect(screen.getByLabelText<HTMLInputElement>('Mật khẩu proxy').value).toBe('')
})

it('announces addresses, recommends a name, and lists the communes that lag first', async () => {
  const status: Schemas['ServerAddresses'] = {
    addresses: ['192.0.2.1:8740'],
    announced_ms: Date.UTC(2026, 10, 2),
    named: false,
    communes: [
      { code: '1', name: 'Xã Bảo Lâm', state: 'reached' },
      { code: '2', name: 'Xã Lý Bôn', state: 'queued' },
    ],
  }
  const announceAddresses = vi.fn(() => Promise.resolve(status))
  await draw(<AddressesPage />, { api: fakeApi({ serverAddresses: () => Promise.resolve(status), announceAddresses }) })
  expect(await screen.findByText(/1\/2 xã đã biết, 1 xã đã kết nối được/)).toBeDefined()
  const communes = within(screen.getByRole('table', { name: 'Các xã đã biết địa chỉ' }))
  expect(communes.getAllByRole('row')[1]?.textContent).toContain('Xã Lý Bôn')
  await userEvent.click(screen.getByRole('button', { name: 'Đổi: Địa chỉ máy chủ' }))
  expect(screen.getByText(/Nên dùng tên miền/)).toBeDefined()
  await userEvent.type(screen.getByLabelText('Các địa chỉ, mỗi dòng một địa chỉ'), '{Enter}https://tinh.example{Enter}')
  await userEvent.click(screen.getByRole('button', { name: 'Gửi cho các xã' }))
  expect(announceAddresses).toHaveBeenCalledExactlyOnceWith(['192.0.2.1:8740', 'https://tinh.example'])
})
