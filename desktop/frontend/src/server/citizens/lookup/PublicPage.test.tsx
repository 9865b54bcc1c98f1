import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { components } from '../../../base/api/schema'
import { draw, fakeApi } from '../../../testkit/render'
import { PublicPage } from './PublicPage'

it('warns of an address that nothing serves, and of changing one that slips name', async () => {
  const side: components['schemas']['PublicSide'] = {
    port: { listen: '', serving: false },
    address: 'https://tracuu.example.org',
    communes: [
      { code: '1', name: 'Xã Bảo Lâm', state: 'answered' },
      { code: '2', name: 'Xã Lý Bôn', state: 'queued' },
    ],
  }
  const setPublicAddress = vi.fn(() => Promise.resolve(side))
  await draw(<PublicPage />, { api: fakeApi({ publicSide: () => Promise.resolve(side), setPublicAddress }) })
  expect(await screen.findByText('Đang tắt trên máy chủ này')).toBeDefined()
  expect(screen.getByText(/Các xã vẫn in địa chỉ/)).toBeDefined()
  expect(screen.getByText('1/2 xã đã nhận địa chỉ này để in lên phiếu')).toBeDefined()
  const communes = within(screen.getByRole('table', { name: 'Các xã và địa chỉ tra cứu' }))
  expect(communes.getAllByRole('row')[1]?.textContent).toContain('Xã Lý Bôn')
  await userEvent.click(screen.getByRole('button', { name: 'Đổi: Địa chỉ in trên phiếu hẹn' }))
  await userEvent.clear(screen.getByRole('textbox', { name: 'Địa chỉ in trên phiếu hẹn' }))
  expect(screen.getByText(/Các phiếu đã phát vẫn ghi/)).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Gửi cho các xã' }))
  expect(setPublicAddress).toHaveBeenCalledExactlyOnceWith('')
})

it.each([
  { phones: false, button: 'Bắt đầu nhận', hint: /họ tên người dân/ },
  { phones: true, button: 'Ngừng nhận', hint: /kể cả báo nguy hiểm/ },
])('says what follows before it switches hamlets’ phones from $phones', async ({ phones, button, hint }) => {
  const side = { port: { listen: '', serving: false }, address: '', phones, communes: [] }
  const setHamletPhones = vi.fn(() => Promise.resolve(side))
  await draw(<PublicPage />, { api: fakeApi({ publicSide: () => Promise.resolve(side), setHamletPhones }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi: Phiếu từ điện thoại của thôn' }))
  expect(screen.queryByText(/chưa in được mã QR/) !== null).toBe(phones)
  expect(screen.getByText(hint)).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: button }))
  expect(setHamletPhones).toHaveBeenCalledExactlyOnceWith(!phones)
})

it('sends only the web settings that were changed, and shows the answer while the server reopens', async () => {
  const stored = { page_name: 'vungxa.example.org', public: '', public_proxies: [] }
  const changeWebSettings = vi.fn(() => Promise.resolve({ ...stored, public: '127.0.0.1:8742' }))
  const side = { port: { listen: '', serving: false }, address: '', communes: [] }
  const publicSide = () => Promise.resolve(side)
  await draw(<PublicPage />, {
    api: fakeApi({ publicSide, webSettings: () => Promise.resolve(stored), changeWebSettings }),
  })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi: Cổng của trang công khai' }))
  await userEvent.type(screen.getByRole('textbox', { name: 'Cổng của trang công khai' }), '127.0.0.1:8742{Enter}')
  await screen.findByRole('cell', { name: '127.0.0.1:8742' })
  expect(changeWebSettings).toHaveBeenCalledExactlyOnceWith({ public: '127.0.0.1:8742' })
})
