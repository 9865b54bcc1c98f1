import { useQueryClient } from '@tanstack/react-query'
import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, it, vi } from 'vitest'
import type { Office, OfficeHistory } from '../../base/api/types'
import { attentionItem, office } from '../../testkit/offices'
import { nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { trouble, troubled } from '../../testkit/troubles'
import { toExport } from '../../base/ui/columns'
import { figureColumns, mainColumns } from './columns'
import { OfficePage } from './OfficePage'
import { OfficesPage } from './OfficesPage'
import type { FakeApi } from '../../testkit/calls'
import type { ProvinceCommunes } from '../province/calls'
import type { Expected, NextStep, ProvinceOffices } from './calls'
import type { Row } from './rows'

const now = Date.UTC(2026, 11, 23, 5)
const dayMs = 86_400_000
const fridays: Expected = { days: 16, from: 7, to: 9, silent_hours: 190, phone: '0206 000 512', note: 'Xe máy thứ Sáu' }
const coBa = office('Xã Cô Ba', {
  state: 'silent',
  last_ms: now - 8 * dayMs,
  contact_days: '--101100000000',
  expected: fridays,
  phone: fridays.phone,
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

const withOffices = (offices: Office[], more: Partial<FakeApi> = {}, rest: Partial<ProvinceOffices> = {}) =>
  fakeApi({ offices: () => Promise.resolve({ ...province, offices, ...rest }), nodeStatus: troubled(), ...more })
const press = async (name: string) => userEvent.click(await screen.findByRole('button', { name }))
const tabs = () => [...document.querySelectorAll('[data-tab]')].map(({ textContent }) => textContent)
const cellsOf = (column: string) =>
  [...document.querySelectorAll(`[data-commune] [data-column="${column}"]`)].map((cell) => cell.textContent.trim())
const rowOf = (one: Office): Row => ({ ...one, office: one, reason: { tab: 'well', text: '' }, reasons: [] })

it('begins with what needs attention, with a short reason, its days of contact and the number to call', async () => {
  await draw(<OfficesPage />, { api: withOffices(province.offices) })
  const row = within(await screen.findByRole('row', { name: /Cô Ba/ }))
  expect(cellsOf('name')).toEqual(['Cô Ba', 'Bảo Lạc', 'Bảo Lâm'])
  expect(cellsOf('state')).toEqual(['Mất liên lạc 8 ngày', 'Trễ lịch', 'Bình thường'])
  expect(cellsOf('last')).toEqual(['15/12', '22/12', 'chưa có'])
  row.getByRole('img', { name: 'Có liên lạc 3 trong 12 ngày qua' })
  expect(row.getByRole('link', { name: 'Gọi 0206 000 512' }).getAttribute('href')).toBe('tel:0206000512')
  expect(tabs()).toEqual(['Tất cả 3', 'Cần xử lý 1', 'Trễ lịch 1', 'Bình thường 1'])
})

it('keeps the tab in the address, and searches all communes whatever the tab', async () => {
  await draw(<OfficesPage />, { api: withOffices(province.offices) })
  await press('Trễ lịch 1')
  expect([cellsOf('name'), location.search]).toEqual([['Bảo Lạc'], '?tab=late'])
  await userEvent.type(screen.getByLabelText('Tìm xã'), 'co')
  expect(cellsOf('name')).toEqual(['Cô Ba'])
})

it('shows the figures of the machines on request', async () => {
  await draw(<OfficesPage />, { api: withOffices(province.offices) })
  await screen.findByRole('row', { name: /Cô Ba/ })
  expect(cellsOf('unsent')).toEqual([])
  await press('Thêm cột')
  expect(cellsOf('unsent')).toEqual(['0', '4', '0'])
})

it('lists last the communes that haven’t joined, and finds them only by name', async () => {
  const communes = [
    { code: '9', name: 'Xã An Lạc', state: 'old' },
    { ...coBa, state: 'joined' },
  ]
  const api = withOffices([coBa], { province: () => Promise.resolve({ communes } as ProvinceCommunes) })
  await draw(<OfficesPage />, { api })
  const link = await screen.findByRole('link', { name: 'An Lạc' })
  expect(link.getAttribute('href')).toBe(`/communes?q=${encodeURIComponent('Xã An Lạc')}`)
  expect(cellsOf('state')).toEqual(['Mất liên lạc 8 ngày', 'Thư mời đã hết hạn'])
  await userEvent.type(screen.getByLabelText('Tìm xã'), 'an l')
  expect(cellsOf('name')).toEqual(['An Lạc'])
  await userEvent.clear(screen.getByLabelText('Tìm xã'))
  await userEvent.paste('không trễ')
  expect(cellsOf('name')).toEqual(['Cô Ba'])
})

it('says until when a silence was announced, and how sure an inferred reason is', async () => {
  const silence = { over: false, first_ms: now, last_ms: now }
  const notice = { id: '1', kind: 'storm' as const, text: '', from_ms: now, until_ms: now + dayMs, communes: ['A'] }
  const silences: ProvinceOffices['silences'] = [
    { ...silence, cause: 'notice', name: '1', sure: 'sure', communes: ['A'] },
    { ...silence, cause: 'power', name: 'Lộ 371', sure: 'possible', communes: ['B'] },
  ]
  const offices = ['A', 'B'].map((name) => office(name, { state: 'explained' }))
  await draw(<OfficesPage />, { api: withOffices(offices, {}, { silences, notices: [notice] }) })
  await press('Đã rõ lý do 2')
  expect(cellsOf('state')).toEqual(['Bão lũ, tới 24/12', 'Có thể mất điện'])
  await userEvent.click(screen.getByRole('button', { name: /^Bão lũ: A/ }))
  await screen.findByRole('button', { name: 'Xóa thông báo' })
})

it('leads to the offices that wait to be certified', async () => {
  const invited = { communes: [{ state: 'waits', name: 'Xã Cô Ba' }, { state: 'invited' }] } as ProvinceCommunes
  const api = fakeApi({
    offices: () => Promise.resolve({ ...province, offices: [] }),
    province: () => Promise.resolve(invited),
  })
  await draw(<OfficesPage />, { api })
  await screen.findByText('1 văn phòng đang chờ chứng nhận: Cô Ba')
  expect(screen.getByRole('link', { name: 'Chứng nhận' }).getAttribute('href')).toBe('/communes')
})

it('finds by a line that stays in the address, by the keyboard alone', async () => {
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve(province) }) })
  await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText('Tìm xã')))
  await userEvent.keyboard('/trễ')
  expect(await screen.findByText('Tìm thấy 1 xã')).toBeDefined()
  expect(new URLSearchParams(location.search).get('q')).toBe('trễ')
  await userEvent.keyboard('{ArrowDown}')
  expect(document.activeElement?.textContent).toBe('Bảo Lạc')
})

it('gives Excel numbers and moments, not their words', () => {
  const columns = [...mainColumns(now, (key) => key), ...figureColumns((key) => key)]
  const { rows } = toExport([rowOf(office('Xã Thử', { full: 42, backup_ms: now - 1 }))], columns)
  expect(rows[0]).toEqual(expect.arrayContaining(['Xã Thử', 42, now - 1]))
})

it('tells an office that has reported no backup from one that has reported nothing', () => {
  const column = figureColumns((key) => key).find(({ id }) => id === 'backup')
  const unheard = office('Xã Thử', { backup_ms: null })
  expect(column?.cell?.(rowOf(unheard), 0)).toBe('offices.unknown')
  expect(column?.cell?.(rowOf({ ...unheard, backup_warning: 'none' }), 0)).toBe('offices.backupNone')
})

it('explains one office’s need, and takes when it is expected', async () => {
  const one: OfficeHistory = { now_ms: now, office: coBa, proposed: null, touched: [now - 8 * dayMs], machines: [] }
  const expectOffice = vi.fn(() => Promise.resolve(undefined))
  await draw(<OfficePage commune="01" />, {
    api: fakeApi({ office: () => Promise.resolve(one), offices: () => Promise.resolve(province), expectOffice }),
  })
  await screen.findByText('Mất liên lạc 8 ngày; thường kết nối thứ Sáu, 7–9 giờ')
  screen.getByText('chưa rõ lý do · Xe máy thứ Sáu')
  await press('Sửa')
  await userEvent.click(await screen.findByLabelText('thứ Hai'))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(expectOffice).toHaveBeenCalledExactlyOnceWith('Xã Cô Ba', { ...fridays, days: 17 })
})

it('lists the server’s own troubles, with their advice folded away', async () => {
  const { text, advice } = trouble('Không xã nào kết nối được')
  const needs = [{ kind: 'unreachable' as const, text, advice, since_ms: now - dayMs, communes: [] }]
  const api = fakeApi({
    offices: () => Promise.resolve({ ...province, offices: [office('Xã Bảo Lâm')], needs }),
    nodeStatus: troubled(trouble('Máy chủ chưa có bản sao lưu nào.')),
  })
  await draw(<OfficesPage />, { api })
  await screen.findByRole('row', { name: /Không xã nào kết nối được/ })
  const row = await screen.findByRole('row', { name: /Máy chủ chưa có bản sao lưu nào/ })
  expect(within(row).getByText('Hãy sửa.').closest('details')?.open).toBe(false)
})

it('counts the troubled communes in their tab, and begins with them in the node’s order and words', async () => {
  const withNeed = (name: string, words: string, rank: number) => {
    const { text, advice } = trouble(words)
    return office(name, {
      needs: [{ kind: 'unknown', device: '', machine: '', since_ms: 0, value: 0, days: null, text, advice, rank }],
    })
  }
  const offices = [withNeed('Xã Một', 'Sự cố nhẹ', 9), withNeed('Xã Hai', 'Sự cố nặng', 2), office('Xã Ba')]
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve({ ...province, offices }) }) })
  await screen.findByRole('button', { name: 'Cần xử lý 2' })
  expect(cellsOf('name')).toEqual(['Hai', 'Một', 'Ba'])
  expect(cellsOf('state')).toEqual(['Sự cố nặng', 'Sự cố nhẹ', 'Bình thường'])
})

it('counts a full disk once, and marks the tab as bad', async () => {
  const need = { machine: '', since_ms: 0, value: 100, days: null, text: trouble('Ổ đĩa đầy').text }
  const needs = [
    { ...need, kind: 'disk-full' as const, device: 'box' },
    { ...need, kind: 'disk' as const, device: 'box' },
    { ...need, kind: 'disk' as const, device: 'laptop' },
  ]
  const offices = [office('Xã Một', { needs })]
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve({ ...province, offices }) }) })
  expect((await screen.findByTitle('và 1 việc khác')).textContent).toBe('+1')
  expect(screen.getByRole('button', { name: 'Cần xử lý 1' }).dataset.late).toBe('true')
})

it('draws no empty card, and still lets an outage be entered', async () => {
  const calm = { ...province, unsent: [0, 0], offices: [office('Xã Ba')] }
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve(calm), nodeStatus: troubled() }) })
  await screen.findByRole('button', { name: 'Cần xử lý 0' })
  const headings = screen.getAllByRole('heading', { level: 2 }).map(({ textContent }) => textContent)
  expect(headings).toEqual(['Toàn tỉnh', 'Hỏi đáp'])
  await press('Báo mất điện, bão')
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
  within(row).getByText(/^Cầu dân sinh: 2 tỉnh chưa trả lời/)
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

it('links to the reports that have changed since their approval', async () => {
  const reports = [
    { id: 'r', title: 'Bến đò', approval: 'outdated' },
    { id: 's', title: 'Cầu', approval: 'approved' },
  ] as Awaited<ReturnType<FakeApi['reports']>>
  await draw(<OfficesPage />, { api: withOffices([coBa], { reports: () => Promise.resolve(reports) }) })
  const waiting = within(await screen.findByRole('table', { name: 'Việc đang chờ' }))
  waiting.getByText(/^Bến đò: số liệu đã đổi/)
  expect(waiting.getByRole('link').getAttribute('href')).toBe('/reports/r')
})

it('counts the communes that have the newest version while some lack it', async () => {
  const offices = ['v1.10.0', 'v1.9.0', ''].map((version) => office(`Xã ${version}`, { version }))
  await draw(<OfficesPage />, { api: withOffices(offices) })
  await screen.findByRole('link', { name: 'Bản v1.10.0 đã tới 1 trên 3 xã' })
})

const next = (name: string, step: NextStep['step'], ...machines: string[]) => ({ code: name, name, step, machines })

it('counts communes by their next step, and a count opens its list', async () => {
  const communes = [next('Cô Ba', 'protect', 'Máy 2'), next('Lý Bôn', 'unknown'), next('Yên Thổ', 'backup')]
  const offices = [office('Lý Bôn'), ...['Cô Ba', 'Yên Thổ'].map((name) => office(name, { backup_warning: 'none' }))]
  const api = withOffices(offices, { nextSteps: () => Promise.resolve({ done: 5, communes }) })
  await draw(<OfficesPage />, { api })
  await screen.findByText('5 trên 8 xã đã xong')
  screen.getByRole('link', { name: 'Chưa rõ 1 xã' })
  expect(screen.queryByText(/Sao lưu thiếu/)).toBeNull()
  await userEvent.click(screen.getByRole('link', { name: 'Chưa bảo vệ 1 xã' }))
  expect([cellsOf('name'), cellsOf('state')]).toEqual([['Cô Ba'], ['Bật bảo vệ cho máy · Máy 2']])
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Chưa bảo vệ 1', pressed: true }))
})

it('still reports an old backup once all communes are set up', async () => {
  const offices = [office('Yên Thổ', { backup_warning: 'old' }), office('Cô Ba')]
  const api = withOffices(offices, { nextSteps: () => Promise.resolve({ done: 5, communes: [] }) })
  await draw(<OfficesPage />, { api })
  await userEvent.click(await screen.findByRole('link', { name: 'Sao lưu thiếu hoặc đã cũ 1 xã' }))
  expect(cellsOf('name')).toEqual(['Yên Thổ'])
  expect(screen.queryByText(/đã xong/)).toBeNull()
})

it('counts the next steps again at once when another office appears', async () => {
  const nextSteps = vi
    .fn(() => Promise.resolve({ done: 0, communes: [next('Cô Ba', 'backup'), next('Lý Bôn', 'backup')] }))
    .mockResolvedValueOnce({ done: 0, communes: [next('Cô Ba', 'backup'), next('Lý Bôn', 'join')] })
  function Joining() {
    const client = useQueryClient()
    const join = () => client.setQueryData(['offices'], { ...province, offices: [office('Cô Ba'), office('Lý Bôn')] })
    return <button onClick={join}>join</button>
  }
  await draw(
    <>
      <Joining />
      <OfficesPage />
    </>,
    { api: withOffices([office('Cô Ba')], { nextSteps }) },
  )
  await screen.findByRole('link', { name: 'Chưa tham gia 1 xã' })
  await press('join')
  await screen.findByRole('link', { name: 'Chưa sao lưu 2 xã' })
  expect(screen.queryByRole('link', { name: /Chưa tham gia/ })).toBeNull()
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
  const attention = [attentionItem('unused', 'Không ghi gì'), attentionItem('sole-admin', 'Một người')]
  await draw(<OfficesPage />, { api: withOffices([office('Xã Ba', { attention }), office('Xã Tư')]) })
  await press('Cần hỗ trợ 1')
  expect(tabs()).toEqual(['Tất cả 2', 'Cần xử lý 0', 'Cần hỗ trợ 1', 'Bình thường 1'])
  expect([cellsOf('name'), cellsOf('state')]).toEqual([['Ba'], ['10 ngày không ghi việc nào +1']])
})

it('shows a silent office’s advice under the tab for support', async () => {
  const attention = [...(coBa.attention ?? []), attentionItem('sole-admin', 'Một người')]
  await draw(<OfficesPage />, { api: withOffices([{ ...coBa, attention }]) })
  await screen.findByRole('button', { name: 'Cần hỗ trợ 1' })
  expect(cellsOf('state')).toEqual(['Mất liên lạc 8 ngày'])
  await press('Cần hỗ trợ 1')
  expect(cellsOf('state')).toEqual(['Một người'])
})

it('says in a new office’s row why it needs support', async () => {
  const attention = [attentionItem('sole-admin', 'Một người')]
  await draw(<OfficesPage />, { api: withOffices([office('Xã Ba', { state: 'new', well: false, attention })]) })
  await screen.findByRole('button', { name: 'Cần hỗ trợ 1' })
  expect(cellsOf('state')).toEqual(['Mới · Cần hỗ trợ: Một người'])
})

it('lists unconfirmed days off among the needs of the province itself', async () => {
  const items = [{ ...advice('days-off', 'Lịch nghỉ năm 2028'), page: '/rules' }]
  await draw(<OfficesPage />, { api: calmApi({ provinceAdvice: () => Promise.resolve({ items }) }) })
  const row = await screen.findByRole('row', { name: /Lịch nghỉ năm 2028/ })
  expect(within(row).getByRole('link').getAttribute('href')).toBe('/rules')
  expect(screen.queryByText(/cần hỗ trợ/i)).toBeNull()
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
