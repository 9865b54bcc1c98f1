import { cleanup, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Calendar, Collection, Field, Session } from '../../base/api/types'
import { chooseDraft } from '../../base/drafts/choice'
import { takePrefill } from '../../feature/record/prefill'
import type { FakeApi } from '../../testkit/calls'
import { fakeDrafts } from '../../testkit/drafts'
import { boat, boats, nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import type { Rules, Setting, SettingValue } from './calls'
import { SettingPage } from './SettingPage'

const both = (vi: string) => ({ vi, en: vi })
const field = (name: string, type: Field['type'], label: string): Field => ({
  ...(boats.fields[0] as Field),
  name,
  type,
  label: both(label),
  list: null,
  hint: null,
  required: false,
})
const register = (id: string, fields: Field[]): Collection => ({
  ...boats,
  id,
  place: 'settings',
  fields: [field('TuNgay', 'date', 'Áp dụng từ ngày'), ...fields, field('CanCu', 'text', 'Căn cứ')],
})
const fees = register('copy_fees', [
  field('TrangDau', 'integer', 'Trang đầu (đồng)'),
  field('TrangSau', 'integer', 'Trang sau (đồng)'),
])
const terms = register('terms', [
  field('So', 'text', 'Sổ'),
  field('LinhVuc', 'text', 'Lĩnh vực'),
  field('GioXong', 'integer', 'Xong trong'),
  field('BaoTruong', 'integer', 'Báo trưởng bộ phận sau'),
])
const value = (name: string, amount: SettingValue['value'], more: Partial<SettingValue> = {}): SettingValue => ({
  about: {},
  field: name,
  value: amount,
  by: 'default',
  from: '',
  until: '',
  basis: '',
  ...more,
})
const ruled = { by: 'province', from: '2026-07-01' } as const
const own = { by: 'office', from: '2026-11-12', record: 'r1' } as const
const settings: Setting[] = [
  {
    register: 'copy_fees',
    whole: true,
    values: [value('TrangDau', 3000, ruled), value('TrangSau', 1500, ruled)],
    coming: [value('TrangDau', 4000, { ...ruled, from: '2027-01-01' })],
  },
  {
    register: 'terms',
    whole: false,
    values: [
      value('GioXong', 56, { about: { So: 'Phản ánh' } }),
      value('GioXong', 24, { about: { So: 'Phản ánh', LinhVuc: 'Điện' } }),
      value('GioXong', 16, { about: { So: 'Phản ánh', LinhVuc: 'Rác' }, ...own }),
      value('BaoTruong', 8, { about: { So: 'Phản ánh', LinhVuc: 'Rác' }, ...own }),
    ],
    coming: [],
  },
  { register: 'attestation_wordings', whole: true, values: [value('ChuKy', 'Ông/bà {NguoiYeuCau} đã ký')], coming: [] },
]

const answering = (setting: Setting) => () => Promise.resolve({ settings: [setting] })

async function open(collection: Collection, answers: Partial<FakeApi> = {}, others: Collection[] = []) {
  const api = fakeApi({ inForce: () => Promise.resolve({ settings }), ...answers })
  const pack = { ...schema, collections: [collection, ...others] }
  await draw(<SettingPage schema={pack} collection={collection} />, { api })
}

it('shows each value with its unit and who set it, and the changes to come', async () => {
  await open(fees)
  await screen.findByRole('row', { name: /^Trang đầu 3\.000 đồng Tỉnh quy định từ 01\/07\/2026/ })
  const coming = within(screen.getByRole('table', { name: 'Sắp áp dụng' }))
  expect(coming.getByRole('row', { name: 'Trang đầu 4.000 đồng Tỉnh quy định từ 01/01/2027' })).toBeDefined()
})

it("keeps the province's other fees when the office changes one", async () => {
  const create = vi.fn<FakeApi['create']>(() => Promise.resolve(boat()))
  await open(fees, { create })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi: Trang sau' }))
  await screen.findByDisplayValue('3.000')
  await userEvent.clear(screen.getByRole('textbox', { name: 'Trang sau' }))
  await userEvent.keyboard('2000')
  await userEvent.type(screen.getByRole('textbox', { name: 'Căn cứ' }), 'QĐ 5{Enter}')
  await screen.findByText('Đã lưu.')
  expect(create.mock.calls[0]?.[1]).toEqual({ TuNgay: '2026-11-23', TrangDau: 3000, TrangSau: 2000, CanCu: 'QĐ 5' })
})

it.each([
  ['all days have eight hours', [], '7 ngày làm việc'],
  ['Saturday is shorter', [{ weekdays: [6], spans: [{ from: '7:30', to: '11:30' }] }], '56 giờ làm việc'],
])('shows a term in days only where that is exact: %s', async (_, more, want) => {
  const spans = [
    { from: '7:30', to: '11:30' },
    { from: '13:00', to: '17:00' },
  ]
  const weeks = [{ since: '', hours: [{ weekdays: [1, 2, 3, 4, 5], spans }, ...more] }]
  const calendar = vi.fn<FakeApi['calendar']>((year) => Promise.resolve({ year, known: true, days: [], weeks }))
  const values = [value('GioXong', 56), value('BaoTruong', 12)]
  await open(terms, { calendar, inForce: answering({ register: 'terms', whole: false, values, coming: [] }) })
  await waitFor(() => expect(calendar).toHaveResolved())
  expect(await screen.findByText(want)).toBeDefined()
  expect(screen.getByText('quá hạn 12 giờ làm việc')).toBeDefined()
})

it('says that an urgent term of 0 leaves urgent work its usual term', async () => {
  const values = [value('GioXong', 56), value('GioKhan', 0)]
  await open(terms, { inForce: answering({ register: 'terms', whole: false, values, coming: [] }) })
  expect(await screen.findByText('Như việc thường')).toBeDefined()
})

it("asks for each criterion's points by its name, and stores them as one text", async () => {
  const create = vi.fn<FakeApi['create']>(() => Promise.resolve(boat()))
  const rules = register('score_rules', [field('DiemChung', 'text', 'Điểm tối đa')])
  const items = ['Kỷ luật', 'Năng lực'].map((name) => ({ code: name, label: both(name) }))
  const code_lists = { TieuChiChung: { label: both('Tiêu chí'), open: false, items } }
  const pack = { ...schema, collections: [rules], code_lists } as unknown as typeof schema
  const inForce = answering({ register: rules.id, whole: true, values: [value('DiemChung', '5 2.5')], coming: [] })
  await draw(<SettingPage schema={pack} collection={rules} />, { api: fakeApi({ inForce, create }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi: Điểm tối đa' }))
  await screen.findByDisplayValue('2,5')
  await userEvent.clear(screen.getByRole('textbox', { name: 'Kỷ luật' }))
  await userEvent.keyboard('4,5')
  screen.getByText('7,5 điểm')
  await screen.findByText('Cộng 7 điểm; điểm kết quả là 93')
  expect(await saveWithBasis(create)).toMatchObject({ DiemChung: '4.5 2.5' })
})

it('changes only the one term of its row', async () => {
  const create = vi.fn<FakeApi['create']>(() => Promise.resolve(boat()))
  await open(terms, { create })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi: Phản ánh · Rác' }))
  await userEvent.clear(await screen.findByLabelText('Xong trong'))
  await userEvent.keyboard('12{Enter}')
  await screen.findByText('Đã lưu.')
  expect(create.mock.calls[0]?.[1]).toEqual({ TuNgay: '2026-11-23', So: 'Phản ánh', LinhVuc: 'Rác', GioXong: 12 })
})

it("folds the built-in exceptions, but not the office's", async () => {
  await open(terms)
  await screen.findByRole('row', { name: /^Phản ánh · Rác 16 giờ làm việc Cơ quan đặt từ 12\/11\/2026/ })
  expect(screen.queryByText('Phản ánh · Điện')).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Hiện 1 mức riêng theo lĩnh vực' }))
  expect(screen.getByRole('row', { name: /^Phản ánh · Điện 24 giờ làm việc Mặc định/ })).toBeDefined()
})

it('names all that a record sets before it takes that change back', async () => {
  const record = { ...boat(), collection: 'terms', id: 'r1' }
  const remove = vi.fn<FakeApi['remove']>(() => Promise.resolve(record))
  await open(terms, { record: () => Promise.resolve(record), remove })
  await userEvent.click(await screen.findByRole('button', { name: 'Bỏ: Phản ánh · Rác' }))
  const dialog = within(await screen.findByRole('dialog'))
  expect(dialog.getAllByRole('listitem').map((item) => item.textContent)).toEqual([
    'Phản ánh · Rác: 16 giờ làm việc',
    'Báo trưởng bộ phận · Phản ánh · Rác: quá hạn 8 giờ làm việc',
  ])
  expect(dialog.getByText(/cả những ngày đã qua, kể từ 12\/11\/2026/)).toBeDefined()
  await userEvent.click(dialog.getByRole('button', { name: 'Bỏ' }))
  await waitFor(() => expect(remove).toHaveBeenCalledWith('terms', 'r1', record.version))
})

it('says nothing of past days when the change has not begun', async () => {
  const coming = [value('TrangDau', 4000, { ...own, from: '2027-01-01' })]
  await open(fees, { inForce: answering({ register: 'copy_fees', whole: true, values: [], coming }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Bỏ: Trang đầu' }))
  expect((await screen.findByRole('dialog')).textContent).not.toContain('ngày đã qua')
})

const wordings = register('attestation_wordings', [
  field('BanSao', 'multiline', 'Bản sao'),
  field('ChuKy', 'multiline', 'Chữ ký'),
])
const worded = (copy: string, periods: Setting['periods'] = []) =>
  answering({
    register: wordings.id,
    whole: true,
    values: [value('BanSao', copy), value('ChuKy', 'Đã ký')],
    coming: [],
    periods,
  })

async function saveWithBasis(create: ReturnType<typeof vi.fn<FakeApi['create']>>) {
  await userEvent.type(screen.getByRole('textbox', { name: 'Căn cứ' }), 'QĐ 5')
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await screen.findByText('Đã lưu.')
  return create.mock.calls[0]?.[1]
}

it.each([
  ['01/01/2027', '2027-01-01', 'Mới'],
  ['30/06/2026', '2026-06-30', 'Xưa'],
])('repeats the other wordings as they are on the first day %s', async (typed, day, want) => {
  const create = vi.fn<FakeApi['create']>(() => Promise.resolve(boat()))
  const byDay = { '': 'Xưa', '2026-07-01': 'Cũ', '2027-01-01': 'Mới', '2027-06-01': 'Sau' }
  const periods = Object.entries(byDay).map(([from, BanSao]) => ({ from, values: { BanSao, ChuKy: 'Đã ký' } }))
  await open(wordings, { create, inForce: worded('Cũ', periods) })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi: Chữ ký' }))
  await userEvent.type(await screen.findByRole('textbox', { name: wordings.label.vi }), ' tên')
  await userEvent.clear(screen.getByLabelText('Áp dụng từ ngày'))
  await userEvent.keyboard(typed)
  expect(await saveWithBasis(create)).toEqual({
    TuNgay: day,
    BanSao: want,
    ChuKy: 'Đã ký tên',
    CanCu: 'QĐ 5',
  })
})

it("continues a draft from today, and doesn't undo what a colleague has changed since", async () => {
  const create = vi.fn<FakeApi['create']>(() => Promise.resolve(boat()))
  const { calls, kept } = fakeDrafts()
  await open(wordings, { ...calls, inForce: worded('Cũ') })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi: Chữ ký' }))
  await userEvent.type(await screen.findByRole('textbox', { name: wordings.label.vi }), ' tên')
  cleanup()
  await waitFor(() => expect(kept).toHaveLength(1))
  const node = () => Promise.resolve({ ...nodeState, now_ms: Date.parse('2026-11-30T02:00:00Z') })
  await open(wordings, { ...calls, create, node, inForce: worded('Mới') })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi: Chữ ký' }))
  await screen.findByDisplayValue('Đã ký tên')
  expect(await saveWithBasis(create)).toEqual({
    TuNgay: '2026-11-30',
    BanSao: 'Mới',
    ChuKy: 'Đã ký tên',
    CanCu: 'QĐ 5',
  })
})

it("begins the office's version of a province's procedure today, and not for all past dossiers", async () => {
  const procedures = { ...register('own_procedures', [field('Ten', 'text', 'Tên')]), title: 'Ten' }
  const rule = { id: 'q', kind: procedures.id, values: { Ten: 'Khai sinh' }, from: '2026-07-01', until: '', own: [] }
  const kinds = [{ id: procedures.id, fields: ['Ten'], one_day: false }]
  await open(procedures, {
    rules: () => Promise.resolve({ kinds, rules: [rule], slips: {} } as unknown as Rules),
    search: () => Promise.resolve({ items: [], total: 0, next: null, as_of_ms: 0 }),
  })
  await userEvent.click(await screen.findByRole('button', { name: /^Đổi/ }))
  expect(takePrefill(procedures.id)?.values).toMatchObject({ Ten: 'Khai sinh', TuNgay: '2026-11-23' })
})

it("gives the office's own procedure a new version from today, and lists only the version in force", async () => {
  const procedures = { ...register('own_procedures', [field('Ten', 'text', 'Tên')]), title: 'Ten' }
  const kinds = [{ id: procedures.id, fields: ['Ten'], one_day: false }]
  const items = [
    boat({ Ma: 'X1', Ten: 'Tên cũ' }, { id: 'a' }),
    boat({ Ma: 'X1', Ten: 'Tên mới', TuNgay: '2026-07-01' }, { id: 'b' }),
  ]
  await open(procedures, {
    rules: () => Promise.resolve({ kinds, rules: [], slips: {} }),
    search: () => Promise.resolve({ items, total: 2, next: null, as_of_ms: 0 }),
  })
  const change = await screen.findByRole('button', { name: 'Đổi: Tên mới' })
  expect(screen.queryByText('Tên cũ')).toBeNull()
  await userEvent.click(change)
  expect(takePrefill(procedures.id)?.values).toMatchObject({ Ma: 'X1', Ten: 'Tên mới', TuNgay: '2026-11-23' })
})

it('opens the dialog of the draft that she chose on the first page', async () => {
  const { calls, kept } = fakeDrafts()
  await open(wordings, { ...calls, inForce: worded('Cũ') })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi: Chữ ký' }))
  await userEvent.type(await screen.findByRole('textbox', { name: wordings.label.vi }), ' tên')
  cleanup()
  await waitFor(() => expect(kept).toHaveLength(1))
  chooseDraft(kept[0]?.key ?? '')
  await open(wordings, { ...calls, inForce: worded('Cũ') })
  expect(await screen.findByDisplayValue('Đã ký tên')).toBeDefined()
})

it("opens a slip as it is printed, and shows its template's code on request", async () => {
  const slips = register('slip_forms', [field('NoiDung', 'multiline', 'Nội dung')])
  const values = [value('NoiDung', '{{.V.name}}', { slip: '<p>Ví dụ</p>' })]
  const inForce = answering({ register: slips.id, whole: false, values, coming: [] })
  await open(slips, { inForce, rules: () => Promise.resolve({ kinds: [], rules: [], slips: {} }) })
  const change = await screen.findByRole<HTMLButtonElement>('button', { name: 'Đổi: Nội dung' })
  await waitFor(() => expect(change.disabled).toBe(false))
  await userEvent.click(change)
  await screen.findByTitle('Ví dụ theo mẫu đang áp dụng')
  expect(screen.queryByDisplayValue('{{.V.name}}')).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Sửa lời văn của mẫu' }))
  expect(document.activeElement).toBe(screen.getByDisplayValue('{{.V.name}}'))
})

it('shows a wording filled in for an example', async () => {
  const book = { ...boats, id: 'signatures', fields: [field('NguoiYeuCau', 'text', 'Người yêu cầu')] }
  await open(register('attestation_wordings', [field('ChuKy', 'multiline', 'Chữ ký')]), {}, [book])
  expect(await screen.findByText('Ông/bà Nguyễn Văn Ví Dụ đã ký')).toBeDefined()
})

it('lets an officer who does not manage read the values, and change none', async () => {
  const session: Session = {
    officer: { id: 'p', name: 'Páo' },
    password_set: true,
    by_code: false,
    roles: [],
    rights: ['read', 'write'],
  }
  await open(terms, { session: () => Promise.resolve(session) })
  await screen.findByText('16 giờ làm việc')
  expect(screen.queryByRole('button', { name: /^(Đổi|Bỏ|Thêm)/ })).toBeNull()
})

it('begins a rule at a server', async () => {
  await open(terms, { node: () => Promise.resolve({ ...nodeState, role: 'province', read_only: true }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi: Phản ánh' }))
  expect(location.pathname + location.search).toBe('/rules?kind=terms')
  expect(takePrefill('terms')?.values).toEqual({ So: 'Phản ánh', GioXong: 56 })
})

it('shows the days off by law at a server', async () => {
  const day = { day: '2026-09-02', work: false, name: both('Quốc khánh'), basis: '', from: 'country' }
  await open(register('office_days', [field('Ten', 'text', 'Tên')]), {
    node: () => Promise.resolve({ ...nodeState, role: 'province', read_only: true }),
    rules: () => Promise.resolve({ kinds: [], rules: [], slips: {} } as unknown as Rules),
    calendar: (year) => Promise.resolve({ year, known: true, days: [day], weeks: [] } as unknown as Calendar),
  })
  expect((await screen.findByRole('row', { name: /Quốc khánh/ })).textContent).toContain('02/09/2026')
})
