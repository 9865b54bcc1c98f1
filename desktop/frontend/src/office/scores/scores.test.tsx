import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import { openingMonth } from '../../base/format/time'
import { fakeDrafts, reopen } from '../../testkit/drafts'
import { draw, fakeApi } from '../../testkit/render'
import { CountsPage } from './CountsPage'
import { periodsUntil } from './periods'
import { ScoresPage } from './ScoresPage'
import { SetupPage } from './SetupPage'
import { SheetPage } from './SheetPage'
import type { ScoreLine, ScoreRow, ScoreSetup, ScoreSheet } from './calls'
import type { FakeApi } from '../../testkit/calls'

const both = (text: string) => ({ vi: text, en: text })
const products = [{ code: 'DC.05', name: 'Báo cáo định kỳ', factor: 12 }]

const row = (officer: string, more: Partial<ScoreRow> = {}): ScoreRow => ({
  officer,
  name: `Cán bộ ${officer}`,
  post: '',
  department: '',
  scored_as: 'none',
  status: 'open',
  received: 0,
  finished: 0,
  late: 0,
  open: 0,
  ...more,
})

const line = (key: string, more: Partial<ScoreLine> = {}): ScoreLine => ({
  key,
  title: key,
  kind: both('Nhiệm vụ'),
  collection: 'tasks',
  record: key,
  product: 'DC.05',
  weight: 12,
  percent: 100,
  outcome: 'finished',
  counts: true,
  ...more,
})

const score = { assigned: 24, extra: 0, quantity: 100, quality: 100, timeliness: 87.5, general: 7.5 }

const sheet = (more: Partial<ScoreSheet> = {}): ScoreSheet => ({
  ...row('lan', { scored_as: 'officer', score: { ...score, result: 67.08, total: 74.58 } }),
  version: '1-a',
  may: [],
  basis: 'Nghị định 335/2025/NĐ-CP',
  fault: 25,
  catalogue: 'QĐ 283',
  products,
  criteria: [
    { code: 'I.1', label: both('Phẩm chất'), max: 5 },
    { code: 'II.1', label: both('Năng lực'), max: 2.5 },
  ],
  own: { general: [5, 2.5] },
  lines: [line('one'), line('two', { delays: 1 })],
  later: [],
  events: [],
  unheard: [],
  ...more,
})

async function drawSheet(shown: ScoreSheet, { period = '2026-11', show = 'all' } = {}, more: Partial<FakeApi> = {}) {
  const answer = () => Promise.resolve(shown)
  const api = fakeApi({ scoreSheet: vi.fn(answer), scoreStep: vi.fn(answer), ...more })
  await draw(<SheetPage period={period} officer="lan" show={show} />, { api })
  await screen.findByRole('heading', { name: /Cán bộ lan/ })
  return api
}

async function open(step: string) {
  await userEvent.click(screen.getAllByRole('button', { name: step })[0] as HTMLElement)
  return within(await screen.findByRole('dialog'))
}

it('offers the months up to now, each year before its months', () => {
  expect(periodsUntil('2027-01').slice(0, 4)).toEqual(['2027', '2027-01', '2026', '2026-12'])
  expect(periodsUntil('2027-01').at(-1)).toBe('2026-01')
})

it('shows the chairman every officer without a catalogue, and opens the work behind a number', async () => {
  const rows = [row('lan', { received: 7, late: 2 }), row('son')]
  const api = fakeApi({ scoreTable: vi.fn(() => Promise.resolve({ rows, catalogue: '' })) })
  await draw(<ScoresPage />, { api })
  expect((await screen.findByRole('link', { name: '2' })).getAttribute('href')).toBe('/scores/2026-11/lan/late')
  expect(screen.getByRole('link', { name: 'Cán bộ son' }).getAttribute('href')).toBe('/scores/2026-11/son')
  expect(screen.queryByText('Tổng điểm')).toBeNull()
})

it('lists only the late work when that number was opened, and links to its record', async () => {
  await drawSheet(sheet(), { show: 'late' })
  expect(screen.getByRole('link', { name: 'Nhiệm vụ two' }).getAttribute('href')).toBe('/c/tasks/r/two')
  expect(screen.queryByText('Nhiệm vụ one')).toBeNull()
  expect(screen.queryByRole('button', { name: 'Nhận xét' })).toBeNull()
})

it('says what the numbers may lack, and what has changed since they were confirmed', async () => {
  const later = [line('three', { outcome: 'overdue' })]
  await drawSheet(sheet({ status: 'confirmed', outdated: true, later, unheard: [{ name: 'Máy thôn', heard_ms: 0 }] }))
  expect(screen.getByText('Máy thôn: chưa liên lạc lần nào')).toBeTruthy()
  expect(within(screen.getByRole('table', { name: 'Những việc đã thay đổi' })).getByText('Nhiệm vụ three')).toBeTruthy()
  expect(screen.getByText(/không thay cho phần mềm đánh giá/)).toBeTruthy()
})

it('submits the points that the officer types, with a decimal comma', async () => {
  const api = await drawSheet(sheet({ may: ['submit'] }))
  const dialog = await open('Gửi phiếu')
  await userEvent.clear(dialog.getByLabelText(/Năng lực/))
  await userEvent.type(dialog.getByLabelText(/Năng lực/), '1,5{Enter}')
  const sent = { kind: 'submit', assessment: { general: [5, 1.5] } }
  await waitFor(() => expect(api.scoreStep).toHaveBeenCalledWith('2026-11', 'lan', sent))
})

it('leads a confirmation with the total of the typed points, and with none while they are mistyped', async () => {
  const previewScore: FakeApi['previewScore'] = (_period, _officer, { general }) =>
    Promise.resolve({ ...score, result: 67.08, total: general?.[1] === 1 ? 73.08 : 74.58 })
  await drawSheet(sheet({ status: 'submitted', may: ['confirm'] }), {}, { previewScore })
  const dialog = await open('Xác nhận phiếu')
  await dialog.findByText('74,58 / 100')
  await userEvent.clear(dialog.getByLabelText(/Năng lực/))
  await dialog.findByText('… / 100')
  await userEvent.type(dialog.getByLabelText(/Năng lực/), '1')
  await dialog.findByText('73,08 / 100')
})

it('confirms the version that was on show, and keeps the form when the node refuses', async () => {
  const scoreStep = vi.fn(() => Promise.reject(new Problem('conflict', 409, 'Phiếu vừa thay đổi.')))
  await drawSheet(sheet({ status: 'submitted', may: ['confirm'] }), {}, { scoreStep })
  const dialog = await open('Xác nhận phiếu')
  await userEvent.click(dialog.getByRole('button', { name: 'Xác nhận phiếu' }))
  await dialog.findByText('Phiếu vừa thay đổi.')
  expect(scoreStep).toHaveBeenCalledWith('2026-11', 'lan', expect.objectContaining({ version: '1-a' }))
})

it('keeps an earlier finding when a head excuses a delay', async () => {
  const api = await drawSheet(sheet({ may: ['mark'], lines: [line('two', { delays: 1, errors: 2 })] }))
  const dialog = await open('Nhận xét')
  await userEvent.click(dialog.getByLabelText('Chậm do nguyên nhân khách quan'))
  await userEvent.type(dialog.getByLabelText('Lý do'), 'Lũ')
  await userEvent.click(dialog.getByRole('button', { name: 'Lưu' }))
  const mark = { errors: 2, errors_excused: false, delays_excused: true, omitted: false }
  const sent = { kind: 'mark', line: 'two', mark, reason: 'Lũ' }
  await waitFor(() => expect(api.scoreStep).toHaveBeenCalledWith('2026-11', 'lan', sent))
})

it.each([
  ['2026-12-31T23:59', '2026-12'],
  ['2027-01-10T23:59', '2026-12'],
  ['2027-01-11T00:00', '2027-01'],
])('opens at %s on %s', (now, month) => expect(openingMonth(Date.parse(`${now}+07:00`))).toBe(month))

it('leads with the total, names work by its subject and day, and says what a head has changed', async () => {
  const lines = [line('one', { subject: 'Báo cáo đất công', day_ms: Date.parse('2026-11-05') })]
  const events = [{ kind: 'confirm' as const, by: 'Trưởng', at_ms: 1, reason: 'Đi muộn', changes: true }]
  await drawSheet(sheet({ lines, events, status: 'confirmed', decided: { general: [4, 2.5] } }))
  expect(screen.getAllByRole('heading', { level: 2 })[0]?.closest('section')?.textContent).toContain('74,58 / 100')
  expect(screen.getByRole('row', { name: /Báo cáo đất công/ }).textContent).toContain('05/11/2026')
  expect(screen.getByText(/→/).textContent).toBe('Phẩm chất: 5 → 4')
})

it('takes and removes scores from paper, only for months that have begun and have none', async () => {
  const own = { paper: [{ month: 2, total: 80 }] }
  const api = await drawSheet(sheet({ may: ['submit'], own, months: [91.5, 80], on_paper: [2] }), { period: '2026' })
  expect(screen.getByText('Trung bình của 2/12 tháng có điểm')).toBeTruthy()
  const dialog = await open('Gửi phiếu')
  await userEvent.clear(await dialog.findByLabelText('Tháng 02/2026'))
  expect(dialog.queryByLabelText(/Tháng (01|12)/)).toBeNull()
  await userEvent.type(dialog.getByLabelText('Tháng 03/2026'), '885{Enter}{Backspace},5{Enter}')
  const sent = { kind: 'submit', assessment: { paper: [{ month: 3, total: 88.5 }] } }
  await waitFor(() => expect(api.scoreStep).toHaveBeenCalledExactlyOnceWith('2026', 'lan', sent))
})

it('proposes no grade for a year', async () => {
  await drawSheet(sheet({ may: ['submit'], own: {}, months: [91.5, null], lines: [] }), { period: '2026' })
  expect(screen.getByRole('link', { name: 'Tháng 01/2026' }).getAttribute('href')).toBe('/scores/2026-01/lan')
  expect((await open('Gửi phiếu')).getByRole<HTMLInputElement>('combobox', { name: 'Xếp loại' }).value).toBe('')
})

it('confirms the proposals together with what the administrator changed or chose before', async () => {
  const setup: ScoreSetup = {
    catalogue: { from: '2026-06-01', basis: 'QĐ 283', province: false, products },
    officers: [{ key: 'officer:lan', label: both('Lan'), chosen: '', proposed: 'officer' }],
    ties: [
      { key: 'documents', label: both('Văn bản đến'), chosen: '', proposed: 'DC.05' },
      { key: 'copies', label: both('Chứng thực'), chosen: 'none', proposed: 'DC.05' },
    ],
  }
  const answer = () => Promise.resolve(setup)
  const { api } = await draw(<SetupPage />, { api: fakeApi({ scoreSetup: answer, chooseScoring: vi.fn(answer) }) })
  await userEvent.selectOptions(await screen.findByLabelText('Lan'), 'head')
  await userEvent.click(screen.getByRole('button', { name: 'Xác nhận các lựa chọn' }))
  const chosen = { 'officer:lan': 'head', documents: 'DC.05', copies: 'none' }
  await waitFor(() => expect(api.chooseScoring).toHaveBeenCalledWith({ choices: chosen }))
})

it("counts a commune's grades at the province", async () => {
  const communes = [{ commune: '01290', name: 'Xã Mẫu', submitted: 1, confirmed: 9, grades: { good: 7, failed: 2 } }]
  await draw(<CountsPage period="2026" />, { api: fakeApi({ scoreCounts: () => Promise.resolve({ communes }) }) })
  const cells = within(await screen.findByRole('row', { name: /Xã Mẫu/ })).getAllByRole('cell')
  expect(cells.slice(-6).map((cell) => cell.textContent)).toEqual(['1', '9', '0', '7', '0', '2'])
})

it.each([
  ['Thêm việc tự khai', /Số lượng/, '1,5'],
  ['Thêm việc tự khai', /Số lượng/, '0'],
  ['Gửi phiếu', /Năng lực/, '15'],
  ['Gửi phiếu', /Năng lực/, ''],
])('%s refuses in %s the amount "%s", and leaves it as typed', async (step, name, typed) => {
  const api = await drawSheet(sheet({ may: ['state', 'submit'] }))
  const dialog = await open(step)
  const field = dialog.getByLabelText<HTMLInputElement>(name)
  await userEvent.clear(field)
  await userEvent.type(field, `${typed}{Enter}`)
  expect(dialog.getByText(/Hãy ghi một số/, { selector: 'li' })).toBeTruthy()
  expect(field.value).toBe(typed)
  expect(api.scoreStep).not.toHaveBeenCalled()
})

it('continues a closed confirmation with its points, but for the numbers that are now on show', async () => {
  const { kept, calls } = fakeDrafts()
  const scoreStep = vi.fn(() => Promise.resolve(sheet()))
  const begin = async (version: string) => {
    await drawSheet(sheet({ may: ['confirm'], version }), {}, { ...calls, scoreStep })
    await open('Xác nhận phiếu')
  }
  await begin('1-a')
  await userEvent.type(screen.getByLabelText(/Phẩm chất/), '{Backspace}4')
  await reopen(kept, () => begin('2-b'))
  expect(kept[0]).toMatchObject({ register: 'score_steps' })
  await userEvent.type(screen.getByDisplayValue('4'), '{Enter}')
  const sent = { kind: 'confirm', assessment: { general: [4, 2.5] }, version: '2-b' }
  await waitFor(() => expect(scoreStep).toHaveBeenCalledWith('2026-11', 'lan', sent))
  await waitFor(() => expect(kept).toEqual([]))
})

it("shows a locked sheet's status and work, and warns that a second submission starts afresh", async () => {
  const events = (['state', 'submit', 'reopen'] as const).map((kind) => ({ kind, by: '', at_ms: 1 }))
  const locked = sheet({ locked: true, may: ['state', 'submit'], events })
  delete locked.score
  await drawSheet(locked)
  expect(screen.getByText('Chưa gửi')).toBeTruthy()
  expect(screen.getByText(/Số lần đã thêm việc: 1/)).toBeTruthy()
  expect(screen.getByRole('link', { name: 'Nhiệm vụ one' })).toBeTruthy()
  expect((await open('Gửi phiếu')).getByText(/sẽ thay lần trước/)).toBeTruthy()
})

it('shows an objection above the numbers', async () => {
  const events = [{ kind: 'object' as const, by: 'Lan', at_ms: 1, reason: 'Tôi không đi muộn' }]
  await drawSheet(sheet({ status: 'confirmed', objected: true, events }))
  expect(screen.getByText('Có kiến nghị').parentElement?.textContent).toContain('Tôi không đi muộn')
})

it.each([
  { id: 'lan', withheld: ['export' as const], offered: true },
  { id: 'head', withheld: [], offered: true },
  { id: 'head', withheld: ['export' as const], offered: false },
])('offers the Word file only to those who get it: %o', async ({ id, withheld, offered }) => {
  const session = vi.fn(() =>
    Promise.resolve({ officer: { id, name: id }, password_set: true, by_code: false, roles: [], rights: [], withheld }),
  )
  await drawSheet(sheet(), {}, { session })
  await waitFor(() => expect(session).toHaveResolved())
  await waitFor(() => expect(screen.queryByRole('button', { name: /Word/ }) !== null).toBe(offered))
})

it('shows what a catalogue has and leaves out, and saves none that could not be read', async () => {
  const previewCatalogue = vi
    .fn<FakeApi['previewCatalogue']>()
    .mockRejectedValueOnce(new Problem('invalid', 400, 'Dòng 3 thiếu hệ số.'))
    .mockResolvedValue({ products, warnings: [both('tổng không khớp')], notes: [both('không đọc trang “Bìa”')] })
  const catalogue = { from: '', basis: '', province: false, products: [] }
  const scoreSetup = () => Promise.resolve({ catalogue, officers: [], ties: [] })
  await draw(<SetupPage />, { api: fakeApi({ scoreSetup, previewCatalogue }) })
  await screen.findByText(/Hãy nhập danh mục/)
  const dialog = await open('Nhập danh mục')
  const input = screen.getByRole('dialog').querySelector('input[type=file]') as HTMLInputElement
  await userEvent.type(dialog.getByLabelText(/Quyết định ban hành/), 'QĐ 283')
  await userEvent.upload(input, new File(['a'], 'a.xlsx'))
  await dialog.findByText('Dòng 3 thiếu hệ số.')
  expect(dialog.getByRole<HTMLButtonElement>('button', { name: 'Lưu' }).disabled).toBe(true)
  await userEvent.upload(input, new File(['b'], 'b.xlsx'))
  await dialog.findByText('Tổng không khớp.')
  await userEvent.click(dialog.getByRole('button', { name: 'Sản phẩm 1' }))
  dialog.getByRole('row', { name: 'DC.05 · Báo cáo định kỳ 12' })
  expect(dialog.getByText('Không đọc trang “Bìa”.')).toBeTruthy()
  expect(dialog.getByRole<HTMLButtonElement>('button', { name: 'Lưu' }).disabled).toBe(false)
})

it('names a task once, and lets a head refuse its handover after it came back', async () => {
  const handovers = [{ at_ms: 1, to: 'Sơn', own: true }]
  const task = line('one', {
    collection: 'tasks',
    title: 'NV-1 Đo đất',
    subject: 'Đo đất',
    outcome: 'finished',
    handovers,
  })
  await drawSheet(sheet({ may: ['mark'], lines: [task] }))
  expect(screen.getByRole('row', { name: /Đo đất/ }).textContent.match(/Đo đất/g)).toHaveLength(1)
  expect((await open('Nhận xét')).getByLabelText('Bàn giao không có lý do chính đáng')).toBeTruthy()
})

it('says why a month has no score, and which work has no product', async () => {
  const lines = [line('one', { product: '', counts: false })]
  await drawSheet(sheet({ score: { ...score, result: null, total: null }, lines }))
  expect(screen.getByText(/không có việc nào được tính điểm/)).toBeTruthy()
  expect(screen.getByRole('row', { name: /Nhiệm vụ one.*Chưa gắn/ })).toBeTruthy()
  expect(screen.getByText(/1 việc chưa gắn/).textContent).toContain('Thiết lập chấm điểm')
})

it.each([
  ['open', 0],
  ['submitted', -1],
] as const)('puts the reason first only where a confirmation surely needs it (%s)', async (status, at) => {
  await drawSheet(sheet({ status, may: ['confirm'] }))
  const dialog = await open('Xác nhận phiếu')
  expect(dialog.getAllByRole('textbox').at(at)).toBe(dialog.getByLabelText('Lý do'))
})

it('asks from which month an officer is scored in another way', async () => {
  const setup: ScoreSetup = {
    catalogue: { from: '2026-06-01', basis: 'QĐ 283', province: false, products },
    officers: [{ key: 'officer:lan', label: both('Lan'), chosen: 'officer', proposed: 'officer' }],
    ties: [],
  }
  const answer = () => Promise.resolve(setup)
  const { api } = await draw(<SetupPage />, { api: fakeApi({ scoreSetup: answer, chooseScoring: vi.fn(answer) }) })
  await userEvent.selectOptions(await screen.findByLabelText('Lan'), 'head')
  await userEvent.selectOptions(await screen.findByLabelText(/từ tháng/i), '2026-01')
  await userEvent.click(screen.getByRole('button', { name: 'Xác nhận các lựa chọn' }))
  const sent = { choices: { 'officer:lan': 'head' }, from: '2026-01' }
  await waitFor(() => expect(api.chooseScoring).toHaveBeenCalledWith(sent))
})
