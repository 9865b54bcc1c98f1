import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, it, vi } from 'vitest'
import type { OfficeHistory } from '../../base/api/types'
import { office } from '../../testkit/offices'
import { nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { trouble, troubled } from '../../testkit/troubles'
import { toExport } from '../../base/ui/columns'
import { officeColumns } from './columns'
import { OfficePage } from './OfficePage'
import { OfficesPage } from './OfficesPage'
import type { FakeApi } from '../../testkit/calls'
import type { ProvinceCommunes } from '../province/calls'
import type { Expected, ProvinceOffices } from './calls'

const now = Date.UTC(2026, 11, 23, 5)
const dayMs = 86_400_000
const fridays: Expected = { days: 16, from: 7, to: 9, silent_hours: 190, phone: '0206 000 512', note: 'Xe máy thứ Sáu' }
const coBa = office('Xã Cô Ba', {
  state: 'silent',
  last_ms: now - 8 * dayMs,
  expected: fridays,
  needs: [{ kind: 'silent', device: '', machine: '', since_ms: now - dayMs, value: 0, days: null }],
})
const province: ProvinceOffices = {
  now_ms: now,
  unsent: [0, 4, 2],
  silences: [],
  notices: [],
  offices: [office('Xã Bảo Lâm'), coBa, office('Xã Bảo Lạc', { state: 'late', last_ms: now - dayMs, unsent: 4 })],
}

beforeEach(() => history.replaceState(null, '', '/'))

it('begins with what needs a hand, its reason and one button', async () => {
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve(province) }) })
  const row = await screen.findByRole('row', { name: /Xã Cô Ba/ })
  expect(within(row).getByText('Mất liên lạc 8 ngày; thường kết nối thứ Sáu, 7–9 giờ')).toBeDefined()
  expect(within(row).getByRole('link', { name: 'Gọi 0206 000 512' }).getAttribute('href')).toBe('tel:0206000512')
  expect(screen.getByText('1 xã bình thường.')).toBeDefined()
})

it('leads to the offices that wait to be certified', async () => {
  const invited = { communes: [{ state: 'waits', name: 'Xã Cô Ba' }, { state: 'invited' }] } as ProvinceCommunes
  const api = fakeApi({
    offices: () => Promise.resolve({ ...province, offices: [] }),
    province: () => Promise.resolve(invited),
  })
  await draw(<OfficesPage />, { api })
  await screen.findByText('1 văn phòng đang chờ chứng nhận')
  expect(screen.getByRole('link', { name: 'Chứng nhận' }).getAttribute('href')).toBe('/communes')
})

it('finds by a line that stays in the address, by the keyboard alone', async () => {
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve(province) }) })
  await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText('Tìm xã')))
  await userEvent.keyboard('/trễ')
  expect(await screen.findByText('Tìm thấy 1 xã')).toBeDefined()
  expect(new URLSearchParams(location.search).get('q')).toBe('trễ')
  await userEvent.keyboard('{ArrowDown}')
  expect(document.activeElement?.textContent).toBe('Xã Bảo Lạc')
})

it('gives Excel numbers and moments, not their words', () => {
  const columns = officeColumns(now, (key) => key)
  const { rows } = toExport([{ ...office('Xã Thử'), full: 42, backup_ms: now - 1 }], columns)
  expect(rows[0]).toEqual(expect.arrayContaining(['Xã Thử', 42, now - 1]))
})

it('tells an office that has reported no backup from one that has reported nothing', () => {
  const column = officeColumns(now, (key) => key).find(({ id }) => id === 'backup')
  const unheard = office('Xã Thử', { backup_ms: null })
  expect(column?.cell?.(unheard, 0)).toBe('offices.unknown')
  expect(column?.cell?.({ ...unheard, backup_warning: 'none' }, 0)).toBe('offices.backupNone')
})

it('shows one office, and takes when it is expected', async () => {
  const one: OfficeHistory = { now_ms: now, office: coBa, proposed: null, touched: [now - 8 * dayMs], machines: [] }
  const expectOffice = vi.fn(() => Promise.resolve(undefined))
  await draw(<OfficePage commune="01" />, {
    api: fakeApi({ office: () => Promise.resolve(one), offices: () => Promise.resolve(province), expectOffice }),
  })
  await userEvent.click(await screen.findByLabelText('thứ Hai'))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  expect(await screen.findByText('Đã lưu.')).toBeDefined()
  expect(expectOffice).toHaveBeenCalledExactlyOnceWith('Xã Cô Ba', { ...fridays, days: 17 })
})

it('never says that nothing needs a hand while nobody is reachable or the server has no backup', async () => {
  const { text, advice } = trouble('Không xã nào kết nối được')
  const needs = [{ kind: 'unreachable' as const, text, advice, since_ms: now - dayMs, communes: [] }]
  const api = fakeApi({
    offices: () => Promise.resolve({ ...province, offices: [office('Xã Bảo Lâm')], needs }),
    nodeStatus: troubled(trouble('Máy chủ chưa có bản sao lưu nào.')),
  })
  await draw(<OfficesPage />, { api })
  await screen.findByRole('row', { name: /Không xã nào kết nối được/ })
  await screen.findByRole('row', { name: /Máy chủ chưa có bản sao lưu nào/ })
  expect(screen.queryByText('Không có việc gì cần xử lý.')).toBeNull()
})

it('counts the troubled communes in its headline, and begins with them in the node’s order and words', async () => {
  const withNeed = (name: string, words: string, rank: number) => {
    const { text, advice } = trouble(words)
    return office(name, {
      needs: [{ kind: 'unknown', device: '', machine: '', since_ms: 0, value: 0, days: null, text, advice, rank }],
    })
  }
  const offices = [withNeed('Xã Một', 'Sự cố nhẹ', 9), withNeed('Xã Hai', 'Sự cố nặng', 2), office('Xã Ba')]
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve({ ...province, offices }) }) })
  expect((await screen.findByText('2 xã cần xử lý.')).parentElement?.textContent).toMatch(/^2 xã cần xử lý. 1 xã bình/)
  expect(screen.getAllByRole('heading', { level: 2 })[0]?.textContent).toBe('Cần xử lý')
  expect(screen.getByRole('table', { name: 'Cần xử lý' }).textContent).toMatch(/Xã Hai.*nặng.*Hãy sửa.*Xã Một.*nhẹ/)
})

it('counts a full disk once, and marks the headline as bad', async () => {
  const need = { machine: '', since_ms: 0, value: 100, days: null, text: trouble('Ổ đĩa đầy').text }
  const needs = [
    { ...need, kind: 'disk-full' as const, device: 'box' },
    { ...need, kind: 'disk' as const, device: 'box' },
    { ...need, kind: 'disk' as const, device: 'laptop' },
  ]
  const offices = [office('Xã Một', { needs })]
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve({ ...province, offices }) }) })
  await screen.findByRole('row', { name: /và 1 việc khác/ })
  expect(screen.getByText('1 xã cần xử lý.').getAttribute('data-heap')).toBe('bad')
})

it('draws no empty card, and still lets an outage be entered', async () => {
  const calm = { ...province, unsent: [0, 0], offices: [office('Xã Ba')] }
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve(calm), nodeStatus: troubled() }) })
  await screen.findByText('Không có việc gì cần xử lý.')
  expect(screen.getAllByRole('heading', { level: 2 })).toHaveLength(1)
  await userEvent.click(screen.getByRole('button', { name: 'Thêm thông báo' }))
  await screen.findByRole('dialog')
})

it('says so when the server’s own state cannot be read', async () => {
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve(province) }) })
  await screen.findByRole('row', { name: /Không đọc được tình trạng của máy chủ/ })
})

it('names at the centre the reports whose answers are late, and no others', async () => {
  const late = { id: 'late', title: 'Cầu dân sinh', missing: 2, closed: false, due_ms: now - dayMs }
  const others = [{ closed: true }, { missing: 0 }, { due_ms: now + dayMs }]
  const reports = [late, ...others.map((other, i) => ({ ...late, id: String(i), ...other }))]
  const api = fakeApi({
    node: () => Promise.resolve({ ...nodeState, role: 'province', scope: 'n' }),
    offices: () => Promise.resolve(province),
    reports: () => Promise.resolve(reports as Awaited<ReturnType<FakeApi['reports']>>),
  })
  await draw(<OfficesPage />, { api })
  const row = await screen.findByRole('row', { name: /Cầu dân sinh/ })
  within(row).getByText(/^2 tỉnh chưa trả lời/)
  expect(within(row).getByRole('link').getAttribute('href')).toBe('/reports/late')
})

it('leads to what waits for confirmation after a restore', async () => {
  const checks = [{ text: { vi: 'Có 1 văn phòng đang chờ.', en: 'One office waits.' }, page: '/handed-back' }]
  const api = fakeApi({
    offices: () => Promise.resolve({ ...province, offices: [office('Xã Bảo Lâm')] }),
    rollback: () => Promise.resolve({ checks, incomplete: false, may_be_moved: false }),
  })
  await draw(<OfficesPage />, { api })
  const row = await screen.findByRole('row', { name: /Có 1 văn phòng đang chờ/ })
  expect(within(row).getByRole('link').getAttribute('href')).toBe('/handed-back')
})

it('does not say that nothing needs a hand before all answers have come', async () => {
  let answer = () => {}
  const api = fakeApi({
    offices: () => Promise.resolve({ ...province, offices: [office('Xã Bảo Lâm')], needs: [] }),
    nodeStatus: () => new Promise<void>((resolve) => (answer = resolve)).then(troubled()),
  })
  await draw(<OfficesPage />, { api })
  await screen.findByLabelText('Tìm xã')
  expect(screen.queryByText('Không có việc gì cần xử lý.')).toBeNull()
  answer()
  await screen.findByText('Không có việc gì cần xử lý.')
})

const advice = (kind: string, text: string, ...communes: string[]) => ({
  kind,
  text: { vi: text, en: text },
  advice: { vi: 'Hãy gọi.', en: 'Call.' },
  communes,
})
const calmApi = (more: Partial<FakeApi>) =>
  fakeApi({
    offices: () => Promise.resolve({ ...province, offices: [office('Xã Ba', { code: '00003' }), office('Xã Tư')] }),
    nodeStatus: troubled(),
    ...more,
  })

it('leads with the offices that have advice, counts each once, and opens their list', async () => {
  const items = [advice('unused', 'Không ghi gì', '00003'), advice('sole-admin', 'Một người', '00003')]
  await draw(<OfficesPage />, { api: calmApi({ provinceAdvice: () => Promise.resolve({ items }) }) })
  await screen.findByText('1 xã cần hỗ trợ thêm.')
  expect(screen.queryByText(/cần xử lý\./)).toBeNull()
  await userEvent.click(within(screen.getByRole('row', { name: /Ba.*Không ghi gì/ })).getByRole('button'))
  await screen.findByText('Tìm thấy 1 xã')
})

it('lists unconfirmed days off among the needs of the province itself', async () => {
  const items = [{ ...advice('days-off', 'Lịch nghỉ năm 2028'), page: '/rules' }]
  await draw(<OfficesPage />, { api: calmApi({ provinceAdvice: () => Promise.resolve({ items }) }) })
  const row = await screen.findByRole('row', { name: /Lịch nghỉ năm 2028/ })
  expect(within(row).getByRole('link').getAttribute('href')).toBe('/rules')
  expect(screen.queryByText(/cần hỗ trợ thêm/i)).toBeNull()
})

it('mentions at the centre the silent communes that its roadmap counts', async () => {
  const counts = { communes: 5, joined: 5, well: 2, silent: 3, phases: [5], lacks: {} }
  const total = { region_iii: counts, others: { ...counts, silent: 1 }, figures: [] }
  const api = calmApi({
    node: () => Promise.resolve({ ...nodeState, scope: 'n' }),
    roadmapProgress: () => Promise.resolve({ today: '2026-12-23', preview: false, phases: [], provinces: [], total }),
  })
  await draw(<OfficesPage />, { api })
  await screen.findByText('Các tỉnh báo có 4 xã mất liên lạc.')
})
