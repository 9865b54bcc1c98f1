import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import type { StickPlaces } from '../../base/api/types'
import { draw, fakeApi } from '../../testkit/render'
import type { ProvinceOffices } from '../monitor/calls'
import type { ReleaseCommune, ReleaseProgress, Rollout } from './calls'
import { ReleasePage } from './ReleasePage'

const commune = (name: string, state: string, more: Partial<ReleaseCommune> = {}): ReleaseCommune => ({
  ...{ code: name, name, state, offered: state !== 'unsent', reason: '', heard_ms: 0 },
  ...{ machines: 2, updated: state === 'running' ? 2 : 0, ...more },
})
const release = { version: '1.3.0', minimum: '', notes: '', made_ms: 0, systems: [], whole_bytes: 1, delta_bytes: 0 }
const unsent: ReleaseProgress = {
  releases: [release],
  version: '1.3.0',
  in_waves: '',
  reasons: { start: { vi: 'chương trình mới không khởi động được', en: '' } },
  communes: [commune('Cô Ba', 'unsent'), commune('Đàm Thủy', 'unsent'), commune('Bảo Lâm', 'running')],
}
const wave = { size: 1, hard: 0, well: 0, faults: 0, silent: 0, enough: 1 }
const waves = { 'Bảo Lâm': 1, 'Cô Ba': 2, 'Lý Bôn': 2, 'Nam Quang': 2, 'Đàm Thủy': 3 }
const rollout: Rollout = {
  ...{ id: 'r', kind: 'release', subject: '1.3.0', title: '1.3.0', state: 'going', open: 2, current: true },
  policy: { shares: [], work_days: 3, well: 80, least_well: 1, faults: 2, fault_share: 20, silent_days: 7 },
  recipients: Object.entries(waves).map(([code, n]) => ({
    ...{ code, wave: n, hard: false, state: 'waiting', why: '' },
    silent: code === 'Lý Bôn',
  })),
  ...{ waves: [wave, wave, wave], days: [], story: [] },
}
const going: ReleaseProgress = {
  ...{ ...unsent, in_waves: '1.3.0', rollout },
  communes: [
    commune('Bảo Lâm', 'running'),
    commune('Lý Bôn', 'waiting', { updated: 1, awaited: ['Máy tư pháp'] }),
    commune('Nam Quang', 'queued'),
    commune('Cô Ba', 'failed', { reason: 'start' }),
    commune('Đàm Thủy', 'unsent'),
  ],
}

async function open(page: ReleaseProgress, steerRoadmap = vi.fn(() => Promise.resolve(undefined as never))) {
  const api = fakeApi({
    release: () => Promise.resolve(page),
    steerRoadmap,
    offices: () => Promise.resolve({ offices: [{ code: 'Cô Ba', phone: '0000 771 527' }] } as ProvinceOffices),
    sticks: () =>
      Promise.resolve({ readers: [{ commune: 'Nam Quang', uses_drives: true, connected: false }] } as StickPlaces),
  })
  await draw(<ReleasePage />, { api })
  await screen.findByRole('heading', { name: 'Cập nhật lên 1.3.0' })
  return steerRoadmap
}

const press = async (name: string | RegExp) => userEvent.click(await screen.findByRole('button', { name }))
const rows = () =>
  screen
    .getAllByRole<HTMLTableRowElement>('row')
    .slice(1)
    .map((row) => Array.from(row.cells, (cell) => cell.textContent.trim()))

it('opens at the wave with a failure, and gives each commune that needs help its step', async () => {
  await open(going)
  expect((await screen.findByRole('link', { name: 'Chép ra USB' })).getAttribute('href')).toMatch(/^\/stick\?commune=/)
  expect(screen.getByText('1 xã bị lỗi')).toBeDefined()
  expect(rows()).toEqual([
    ['Cô Ba', 'Vẫn chạy bản cũ: chương trình mới không khởi động được', '0 trên 2', '–', 'Gọi 0000 771 527'],
    ['Nam Quang', 'Chờ USB mang bản mới tới', '0 trên 2', '–', 'Chép ra USB'],
    ['Lý Bôn', 'Chờ máy: Máy tư phápMấy ngày chưa kết nối; đợt sau không chờ xã này', '1 trên 2', '–', ''],
  ])
  await press(/^Đợt 1/)
  expect(rows()).toEqual([['Bảo Lâm', 'Xong', '2 trên 2', '–', '']])
  await userEvent.type(screen.getByRole('searchbox'), 'DAM thuy')
  expect(rows()).toEqual([['Đàm Thủy', 'Chờ mở đợt 3', '0 trên 2', '–', '']])
})

it('offers a release in waves to the communes that lack it', async () => {
  const steer = await open(unsent)
  await press('Gửi cho các xã')
  await press('Mở đợt 1')
  expect(steer.mock.calls).toEqual([[{ do: 'release', version: '1.3.0', communes: ['Cô Ba', 'Đàm Thủy'] }]])
})

it('offers it without waves to a chosen commune', async () => {
  const steer = await open(unsent)
  await press('Gửi cho các xã')
  await userEvent.click(await screen.findByRole('radio', { name: 'Cùng lúc' }))
  await userEvent.type(screen.getByPlaceholderText('Cả 2 xã'), 'co ba{Enter}')
  await press('Gửi cho 1 xã')
  expect(steer.mock.calls).toEqual([[{ do: 'offer', version: '1.3.0', communes: ['Cô Ba'] }]])
})

it('names the wave that would open early', async () => {
  await open(going)
  await press('Việc khác')
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Mở đợt sau ngay' }))
  expect(await screen.findByText(/^Đợt 2 chưa đủ xã báo tốt. Vẫn mở đợt 3\?/)).toBeDefined()
})

it('withdraws a release after a question, and keeps a refusal in sight', async () => {
  const refusal = new Problem('conflict', 409, 'Tình hình vừa thay đổi.')
  const steer = await open(
    going,
    vi.fn(() => Promise.reject(refusal)),
  )
  await press('Thu hồi bản này')
  expect(steer).not.toHaveBeenCalled()
  await press('Thu hồi')
  expect(steer.mock.calls).toEqual([[{ do: 'withdraw', version: '1.3.0', communes: [] }]])
  expect(await within(screen.getByRole('dialog')).findByText('Tình hình vừa thay đổi.')).toBeDefined()
})

it('follows a withdrawal until the communes have gone back', async () => {
  const communes = [commune('Cô Ba', 'back', { offered: false }), commune('Lý Bôn', 'returning', { offered: false })]
  await open({ ...unsent, communes: [...communes, commune('Bảo Lâm', 'failed', { offered: false })] })
  expect(screen.getByText('Đã thu hồi')).toBeDefined()
  expect(screen.getByRole('button', { name: /^Mọi xã/ }).textContent).toBe('Mọi xã · 3 xã2 đã về bản trước')
  expect(screen.queryByRole('button', { name: 'Thu hồi bản này' })).toBeNull()
})
