import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { DailyBackups } from '../../backups/DailyBackups'
import { draw, fakeApi } from '../../../testkit/render'
import { AccessPage } from './AccessPage'
import type { AccessLine } from './calls'

const refusal: AccessLine = {
  at_ms: Date.UTC(2026, 10, 23, 17, 30),
  kind: 'refused',
  officer: 'hung',
  name: 'Trần Văn Hùng',
  repeats: 2,
  what: { vi: 'Bị từ chối: xóa hồ sơ', en: '' },
  about: { vi: 'Hồ sơ', en: '' },
}

it('shows who was refused in office time, filters on the node, and reports tampering', async () => {
  const accessLog = vi.fn(() => Promise.resolve({ lines: [refusal], more: false }))
  const checkAccessLog = () => Promise.resolve({ lines: 9, findings: [{ vi: 'Dòng 4 bị sửa.', en: '' }] })
  await draw(<AccessPage />, { api: fakeApi({ accessLog, checkAccessLog }) })
  const row = (await screen.findByText('Bị từ chối: xóa hồ sơ (3 lần)')).closest('tr')
  expect(row?.textContent).toMatch(/24\/11\/2026.*Trần Văn Hùng/)
  await userEvent.selectOptions(screen.getByLabelText('Cán bộ'), 'hung')
  await userEvent.selectOptions(screen.getByLabelText('Loại việc'), 'refusals')
  await userEvent.selectOptions(screen.getByLabelText('Cán bộ'), '')
  expect(accessLog).toHaveBeenLastCalledWith({ only: 'refusals' })
  await userEvent.click(screen.getByRole('button', { name: 'Kiểm tra nhật ký' }))
  expect((await screen.findByRole('alert')).textContent).toMatch(/đã bị sửa.*Dòng 4/)
})

it('opens with the commune and the days of a link', async () => {
  history.replaceState(null, '', '/access?commune=01290&from=2026-12-28&to=2027-01-03&only=refusals')
  const accessLog = vi.fn(() => Promise.resolve({ lines: [refusal], more: false }))
  await draw(<AccessPage />, { api: fakeApi({ accessLog }) })
  await screen.findByDisplayValue('28/12/2026')
  const days = { from: '2026-12-28', to: '2027-01-03' }
  expect(accessLog).toHaveBeenCalledWith({ elsewhere: true, commune: '01290', only: 'refusals', ...days })
  history.replaceState(null, '', '/')
})

it('keeps the recovery key on the page when a second drive is chosen', async () => {
  const drives = [{ path: '/media/USB', label: 'USB' }]
  const keys = ['AGE-SECRET-KEY-1', '']
  const addDailyBackup = vi.fn(() => Promise.resolve({ recovery_key: keys.shift() ?? '' }))
  const dailyBackups = () => Promise.resolve({ destinations: [], drives, keep: 30 })
  await draw(<DailyBackups />, { api: fakeApi({ dailyBackups, addDailyBackup }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Tự sao lưu vào USB' }))
  await userEvent.type(screen.getByLabelText('Thư mục trên ổ đĩa khác'), '/mnt/b {Enter}')
  expect(addDailyBackup.mock.calls).toEqual([[{ path: '/media/USB' }], [{ path: '/mnt/b' }]])
  expect(screen.getByText('AGE-SECRET-KEY-1')).toBeDefined()
})
