import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { OtherPage } from '../../../app/OtherPage'
import { Problem } from '../../../base/api/problem'
import type { Right, Schema, Session } from '../../../base/api/types'
import { chooseDraft } from '../../../base/drafts/choice'
import { fakeDrafts, keptDraft } from '../../../testkit/drafts'
import { withHamlets } from '../../../testkit/hamlets'
import { boat, boats, field, nodeState } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { useQueue } from '../../dossiers/reception/today/queue'
import type { hamletFormsCalls, HamletFormDetails } from './calls'
import { FormsPage } from './FormsPage'
import { HamletOrigin } from './Origin'
import { hamletFormsTexts } from './texts'

const named = (name: string) => ({ vi: name, en: name })
const fields = [
  field('ChuHo', 'text', { label: named('Chủ hộ'), required: true }),
  field('Ngay', 'date', { label: named('Ngày'), required: true }),
  field('GiaSuc', 'integer', { label: named('Gia súc') }),
  field('Nha', 'text', { label: named('Nhà ở') }),
  field('GhiChu', 'text', { label: named('Ghi chú') }),
  field('Lua', 'decimal', { label: named('Lúa (ha)') }),
  field('NgayTiepNhan', 'datetime', { label: named('Ngày tiếp nhận'), required: true }),
  field('Cu', 'text', { label: named('Ô cũ'), retired: true }),
]
const sections = [{ label: boats.label, fields: fields.map(({ name }) => name) }]
const grades = { label: named('Mức'), source: null, confidence: null, open: false }
const schema: Schema = {
  ...withHamlets,
  collections: [{ ...boats, id: 'damages', title: 'ChuHo', fields, sections }],
  code_lists: { ...withHamlets.code_lists, MucHongNha: { ...grades, items: [{ code: '5', label: named('Sập') }] } },
}

const form = (name: string, more: Partial<HamletFormDetails> = {}): HamletFormDetails => ({
  id: name,
  name,
  form: 'damage',
  title: 'Thiệt hại',
  register: 'damages',
  state: 'waiting',
  hamlet: 'Nà Mẫu',
  summary: 'Gia súc chết: 2 con',
  received_ms: nodeState.now_ms,
  written_ms: Date.UTC(2009, 0, 1),
  photos: [],
  answers: [{ name: 'GiaSuc', label: 'Gia súc chết', value: '2 con' }],
  values: { ChuHo: name, Ngay: '2026-07-20', GiaSuc: 2 },
  ...more,
})

type Answers = Parameters<typeof fakeApi<typeof hamletFormsCalls>>[0]

const answer = <Value,>(value: Value) => vi.fn(() => Promise.resolve(value))
const saved = (id: string) => ({ id, register: 'damages', record: 'r1' })
const sessionWith = (...rights: Right[]) =>
  answer<Session>({ officer: { id: 'o', name: 'Hoa' }, password_set: true, by_code: false, roles: [], rights })

function apiWith(forms: HamletFormDetails[], answers: Answers = {}) {
  return fakeApi<typeof hamletFormsCalls>({
    schema: answer(schema),
    hamletCounts: answer({ in_use: true, waiting: forms.length, settled: 3 }),
    hamletForms: answer({ forms, total: forms.length, counts: { waiting: forms.length } }),
    hamletForm: (id) => Promise.resolve(forms.find((one) => one.id === id) ?? form('unknown')),
    enterHamletForm: vi.fn((id: string) => Promise.resolve(saved(id))),
    enterHamletForms: vi.fn(({ ids }: { ids: string[] }) => Promise.resolve({ outcomes: ids.map(saved) })),
    ...answers,
  })
}

async function list(forms: HamletFormDetails[], answers: Answers = {}) {
  const api = apiWith(forms, answers)
  await draw(<FormsPage />, { api })
  return api
}

const press = async (name: string | RegExp) => fireEvent.click(await screen.findByRole('button', { name }))
const dialog = () => within(screen.getAllByRole('dialog').at(-1) ?? document.body)
const submit = async (name: string) => fireEvent.click(await dialog().findByRole('button', { name }))
const type = async (label: string, value: string) =>
  fireEvent.change(await screen.findByLabelText(label), { target: { value } })

it('enters a plain form with one click, and leads from its casualty to the report', async () => {
  const enterHamletForms = answer({ outcomes: [{ ...saved('Chứ'), casualties: 1, report: 'storm' }] })
  await list([form('Chứ', { missing: 1 })], { enterHamletForms })
  expect((await screen.findByText('1 người mất tích')).closest('tr')?.dataset.tone).toBe('urgent')
  await press('Vào sổ')
  await press('Mở báo cáo thiên tai')
  expect(enterHamletForms).toHaveBeenCalledExactlyOnceWith({ ids: ['Chứ'] })
  expect(location.pathname).toBe('/reports/storm')
})

it('takes the next form while the page is still read again after the last, but not the same form twice', async () => {
  const forms = [form('Chứ'), form('Súa'), form('Dơ', { house: 'Sập hẳn' })]
  const hamletForms = vi.fn(() => new Promise<never>(() => {}))
  hamletForms.mockResolvedValueOnce({ forms, total: 3, counts: { waiting: 3 } } as never)
  const { enterHamletForms } = await list(forms, { hamletForms })
  const enter = async (name: RegExp) =>
    fireEvent.click(within(await screen.findByRole('row', { name })).getByRole('button', { name: 'Vào sổ' }))
  await enter(/Chứ/)
  await waitFor(() => expect(hamletForms).toHaveBeenCalledTimes(2))
  await enter(/Chứ/)
  await enter(/Súa/)
  await enter(/Dơ/)
  await screen.findByRole('dialog')
  expect(vi.mocked(enterHamletForms).mock.calls).toEqual([[{ ids: ['Chứ'] }], [{ ids: ['Súa'] }]])
})

it('offers to begin the disaster report if there is none', async () => {
  await list([form('Chứ')], { enterHamletForms: answer({ outcomes: [{ ...saved('Chứ'), casualties: 1 }] }) })
  await press('Vào sổ')
  await press('Mở báo cáo thiên tai')
  await screen.findByRole('dialog', { name: 'Báo cáo thiên tai' })
})

it('asks for the grades of houses that are entered together, and says why a form was refused', async () => {
  const enterHamletForms = answer({ outcomes: [saved('Chứ'), { id: 'Súa', refused: named('Thiếu chủ hộ.') }] })
  await list([form('Chứ', { house: 'Sập hẳn' }), form('Súa'), form('Dơ')], { enterHamletForms })
  for (const name of [/Chứ/, /Súa/]) fireEvent.click(await screen.findByRole('checkbox', { name }))
  await press('Vào sổ 2 phiếu')
  await type('Mức hỏng của nhà: Chứ', '5')
  await type('Ngày thiên tai', '20/07/2026')
  await submit('Vào sổ 2 phiếu')
  await screen.findByText('Đã vào sổ 1 phiếu.')
  expect(enterHamletForms).toHaveBeenCalledWith({ ids: ['Chứ', 'Súa'], houses: { Chứ: '5' }, day: '2026-07-20' })
  expect(screen.getByRole('button', { name: 'Súa · Nà Mẫu' }).parentElement?.textContent).toContain('Thiếu chủ hộ.')
})

it("opens a form that describes a house, shows the phone's time as evidence, and sends the corrections", async () => {
  const api = await list([form('Chứ', { house: 'Tốc mái' })])
  await press('Vào sổ')
  await screen.findByText(/01\/01\/2009 07:00 theo giờ điện thoại, có thể sai/)
  await type('Nhà ở', '2')
  await type('Gia súc', 'hai')
  await submit('Vào sổ')
  expect(api.enterHamletForm).not.toHaveBeenCalled()
  await type('Gia súc', '')
  await submit('Vào sổ')
  await waitFor(() => expect(api.enterHamletForm).toHaveBeenCalled())
  const values = { ChuHo: 'Chứ', Ngay: '2026-07-20', GiaSuc: null, Nha: '2' }
  expect(api.enterHamletForm).toHaveBeenCalledExactlyOnceWith('Chứ', { values })
  expect(api.enterHamletForms).not.toHaveBeenCalled()
})

it('warns once before a described house is entered without a grade', async () => {
  const api = await list([form('Chứ', { house: 'Nhà không sao' })])
  await press('Chứ')
  await submit('Vào sổ')
  await screen.findByText(/nhà này sẽ không được tính/)
  expect(api.enterHamletForm).not.toHaveBeenCalled()
  await submit('Vào sổ')
  await waitFor(() => expect(api.enterHamletForm).toHaveBeenCalledOnce())
})

const proposed = { ChuHo: 'Son', Ngay: '2026-07-21', GiaSuc: 2, GhiChu: 'Nhà: tốc mái' }

it.each([
  {
    way: 'Cập nhật dòng đã có',
    body: { into: 'old', version: 'seen', values: { GiaSuc: 2, GhiChu: 'Đã thăm; Nhà: tốc mái' } },
  },
  { way: 'Chỉ trùng tên, thêm dòng mới', body: { values: { ChuHo: 'Son', Ngay: '2026-07-21', HoKhac: true } } },
])('compares a listed household, and enters it only after a choice: $way', async ({ way, body }) => {
  const values = { ChuHo: 'Sơn', Ngay: '2026-07-20', GiaSuc: 1, GhiChu: 'Đã thăm' }
  const record = answer({ ...boat(), id: 'old', version: 'seen', values })
  const update = { GiaSuc: 2, GhiChu: `Đã thăm; ${proposed.GhiChu}` }
  const api = await list([form('Son', { listed: 'old', values: proposed, update })], { record })
  await press('So sánh')
  expect((await screen.findByRole('row', { name: /^Gia súc/ })).textContent).toBe('Gia súc12')
  await submit('Vào sổ')
  await screen.findAllByText(/Hãy chọn một cách/)
  expect(api.enterHamletForm).not.toHaveBeenCalled()
  fireEvent.click(screen.getByLabelText(way))
  await submit('Vào sổ')
  await waitFor(() => expect(api.enterHamletForm).toHaveBeenCalled())
  expect(api.enterHamletForm).toHaveBeenCalledExactlyOnceWith('Son', body)
})

it('asks about a correction’s doubt before it changes its record, and empties what the head has removed', async () => {
  const values = { ChuHo: 'Sơn', Ngay: '2026-07-20', GiaSuc: 1, Lua: 2 }
  const record = answer({ ...boat(), id: 'old', version: 'seen', values })
  const update = { GiaSuc: 2, Lua: null }
  const doubts = [{ field: 'GiaSuc', text: named('Hãy hỏi lại.') }]
  const api = await list([form('Sơn', { listed: 'old', amends: true, corrects: true, update, doubts })], { record })
  await press('So sánh')
  await screen.findByLabelText('Gia súc')
  await submit('Vào sổ')
  await within(screen.getByRole('dialog')).findByText('Hãy hỏi lại.')
  expect(api.enterHamletForm).not.toHaveBeenCalled()
  await submit('Vào sổ')
  await waitFor(() =>
    expect(api.enterHamletForm).toHaveBeenCalledWith('Sơn', { values: update, into: 'old', version: 'seen' }),
  )
})

it('asks about the disaster before an update that leaves the day as it is', async () => {
  const record = answer({ ...boat(), id: 'old', version: 'seen', values: { ChuHo: 'Sơn', Ngay: '2026-07-20' } })
  const doubts = [{ field: 'Ngay', text: named('Hãy xem lại ngày.') }]
  const api = await list([form('Sơn', { listed: 'old', amends: true, update: { GiaSuc: 2 }, doubts })], { record })
  await press('So sánh')
  await screen.findByLabelText('Gia súc')
  await submit('Vào sổ')
  await within(screen.getByRole('dialog')).findByText('Hãy xem lại ngày.')
  expect(api.enterHamletForm).not.toHaveBeenCalled()
})

it('keeps the corrections when the node refuses them', async () => {
  await list([form('Chứ')], { enterHamletForm: () => Promise.reject(new Problem('conflict', 409, 'Sổ đã khóa.')) })
  await press('Chứ')
  await type('Gia súc', '3')
  await submit('Vào sổ')
  await screen.findByText('Sổ đã khóa.')
  expect(screen.getByLabelText<HTMLInputElement>('Gia súc').value).toBe('3')
})

it('keeps the corrections of a closed dialog until the form is entered with them', async () => {
  const { kept, calls } = fakeDrafts()
  await list([form('Chứ')], calls)
  await press('Chứ')
  await type('Gia súc', '3')
  cleanup()
  await waitFor(() => expect(kept).toHaveLength(1))
  expect(kept[0]).toMatchObject({ address: '/hamlet-forms', register: 'damages' })
  const api = await list([form('Chứ')], calls)
  await press('Xem')
  await screen.findByDisplayValue('3')
  await submit('Vào sổ')
  await waitFor(() => expect(kept).toHaveLength(0))
  expect(api.enterHamletForm).toHaveBeenCalledWith('Chứ', { values: { ChuHo: 'Chứ', Ngay: '2026-07-20', GiaSuc: 3 } })
})

it('opens the form whose draft was chosen on the first page', async () => {
  const { calls } = fakeDrafts(keptDraft('hamlet-form.Súa~1', { GiaSuc: '7' }))
  chooseDraft('hamlet-form.Súa~1')
  await list([form('Chứ'), form('Súa')], calls)
  await screen.findByDisplayValue('7')
  expect(screen.getByRole('dialog', { name: /^Súa/ })).toBeDefined()
})

it('shows her corrections that a colleague has entered the form without', async () => {
  const { calls } = fakeDrafts(keptDraft('hamlet-form.Súa~1', { GiaSuc: '7' }))
  chooseDraft('hamlet-form.Súa~1')
  await list([form('Súa', { state: 'entered', record: 'r1' })], calls)
  await screen.findByText('Gia súc: 7')
  await press('Bỏ các chỗ sửa')
  await waitFor(() => expect(screen.queryByText('Gia súc: 7')).toBeNull())
})

it('never enters a corrected form together with others, which would leave out the corrections', async () => {
  const { calls } = fakeDrafts(keptDraft('hamlet-form.Súa~1', { GiaSuc: '7' }))
  const api = await list([form('Chứ'), form('Súa'), form('Dơ')], calls)
  await screen.findByRole('button', { name: 'Xem' })
  expect(screen.queryByRole('checkbox', { name: /Súa/ })).toBeNull()
  fireEvent.click(within(screen.getAllByRole('row')[0] ?? document.body).getByRole('checkbox'))
  await press('Vào sổ 2 phiếu')
  await submit('Vào sổ 2 phiếu')
  await waitFor(() => expect(api.enterHamletForms).toHaveBeenCalledOnce())
  expect(api.enterHamletForms).toHaveBeenCalledWith(expect.objectContaining({ ids: ['Chứ', 'Dơ'] }))
})

it("opens a chosen draft's form only once if a colleague has returned it", async () => {
  const { calls } = fakeDrafts(keptDraft('hamlet-form.Súa~1', { GiaSuc: '7' }))
  chooseDraft('hamlet-form.Súa~1')
  await list([form('Súa', { state: 'returned' })], calls)
  fireEvent.keyDown(await screen.findByRole('dialog', { name: /^Súa/ }), { key: 'Escape' })
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  cleanup()
  await list([form('Chứ')], calls)
  await screen.findByText('Chứ')
  expect(screen.queryByRole('dialog')).toBeNull()
})

it('asks for the day of receipt only once the node has refused it', async () => {
  const closed = new Problem('invalid', 422, '', [{ location: 'body.values.NgayTiepNhan', message: 'sổ đã khóa' }])
  const enterHamletForm = vi.fn(() => Promise.resolve(saved('Chứ'))).mockRejectedValueOnce(closed)
  const values = { ChuHo: 'Chứ', Ngay: '2025-12-31', NgayTiepNhan: '2025-12-31T16:00:30Z' }
  await list([form('Chứ', { values })], { enterHamletForm })
  await press('Chứ')
  await screen.findByLabelText(/^Chủ hộ/)
  expect(screen.queryByLabelText(/^Ngày tiếp nhận/)).toBeNull()
  await submit('Vào sổ')
  fireEvent.change(await screen.findByLabelText(/^Ngày tiếp nhận/), { target: { value: '05/01/2026 08:00' } })
  await submit('Vào sổ')
  await waitFor(() => expect(enterHamletForm).toHaveBeenCalledTimes(2))
  expect(enterHamletForm.mock.calls).toEqual([
    ['Chứ', { values: { ...values, NgayTiepNhan: undefined } }],
    ['Chứ', { values: { ...values, NgayTiepNhan: '2026-01-05T01:00:00Z' } }],
  ])
})

it('warns once of more hectares than a household farms', async () => {
  const api = await list([form('Chứ', { values: { ChuHo: 'Chứ', Ngay: '2026-07-20', Lua: '50' } })])
  await press('Chứ')
  await submit('Vào sổ')
  await screen.findByText(/Lúa \(ha\): 50\. Hãy xem lại con số và đơn vị tính/)
  expect(api.enterHamletForm).not.toHaveBeenCalled()
  await submit('Vào sổ')
  await waitFor(() => expect(api.enterHamletForm).toHaveBeenCalledOnce())
})

it('asks her to fill in only those refused answers for which the register has a field', async () => {
  const answers = ['GiaSuc', 'Cu', 'Mat'].map((name) => ({ name, label: name, value: name, unfit: true }))
  await list([form('Chứ', { form: 'register:damages', answers, unfit: 3 })])
  await press('Chứ')
  expect((await screen.findAllByRole('definition')).map(({ textContent }) => textContent)).toEqual([
    'GiaSuc (sổ không nhận, hãy tự điền)',
    'Cu (sổ không còn ô này)',
    'Mat (sổ không còn ô này)',
  ])
})

it('returns a form with a fixed reason', async () => {
  const api = await list([form('Chứ')], { returnHamletForm: answer(form('Chứ')) })
  await press('Chứ')
  await press('Trả lại')
  fireEvent.click(await screen.findByLabelText('Hãy gọi cho xã'))
  await submit('Trả lại')
  await screen.findByText('Đã trả lại phiếu.')
  expect(api.returnHamletForm).toHaveBeenCalledWith('Chứ', 'call')
})

it('takes a return back', async () => {
  const returned = form('Chứ', { state: 'returned', reason: 'call', may_reopen: true })
  const api = await list([returned], { reopenHamletForm: answer(form('Chứ')) })
  await press('Đã trả lại')
  await waitFor(() => expect(api.hamletForms).toHaveBeenCalledWith({ state: 'returned', text: '', offset: 0 }))
  await press('Chứ')
  await press('Cho chờ xem lại')
  await waitFor(() => expect(api.reopenHamletForm).toHaveBeenCalledWith('Chứ'))
})

it("passes a citizen's request to erase a form on to the administrator", async () => {
  const api = await list([form('Chứ')], { requestFormErasure: answer({}) })
  await press('Chứ')
  await press('Việc khác')
  fireEvent.click(await screen.findByRole('menuitem', { name: 'Gửi đề nghị xóa' }))
  await screen.findByText(/Chưa có gì bị xóa/)
  expect(api.requestFormErasure).toHaveBeenCalledWith('Chứ')
})

it('shows markup from a phone as text', async () => {
  const markup = '<img src=x onerror=alert(1)>'
  await list([form(markup, { summary: markup, answers: [{ name: 'x', label: markup, value: markup }] })])
  await press(markup)
  await screen.findByText(markup, { selector: 'dd' })
  expect(document.querySelector('img')).toBeNull()
})

it('lets an administrator who reads no records erase the settled forms', async () => {
  const api = await list([], { session: sessionWith('manage'), eraseHamletForms: answer({ forms: 3 }) })
  await press('Xóa phiếu đã xử lý')
  await type('Các phiếu nhận trước ngày', '01/10/2026')
  fireEvent.change(screen.getByLabelText(/^Mật khẩu/), { target: { value: 'her own' } })
  await submit('Xóa vĩnh viễn 3 phiếu')
  await screen.findByText('Đã xóa 3 phiếu.')
  expect(api.eraseHamletForms).toHaveBeenCalledWith({ before: '2026-10-01', password: 'her own' })
  expect(api.hamletForms).not.toHaveBeenCalled()
})

it('leads from a record to its form', async () => {
  const api = apiWith([form('Chứ', { state: 'entered', record: 'r1' })])
  await draw(<HamletOrigin record={{ ...boat(), collection: 'damages', id: 'r1' }} />, { api })
  await press(/^Phiếu từ Nà Mẫu/)
  await screen.findByText('2 con')
  expect(api.hamletForms).toHaveBeenCalledWith({ record: 'r1' })
})

function Errands() {
  return useQueue(true).errands.hamletForms.map(({ to, name, text }) => <p key={to}>{`${name}: ${text}`}</p>)
}

it("says in today's queue how many forms wait", async () => {
  await draw(<Errands />, { api: apiWith([form('Chứ'), form('Súa')]) })
  await screen.findByText('Thôn gửi về: 2 phiếu chờ xem')
})

it.each([true, false])('has a menu entry only where phones are in use: %s', async (inUse) => {
  const api = apiWith([], { hamletCounts: answer({ in_use: inUse, waiting: 0, settled: 0 }) })
  await draw(<OtherPage route={{ page: 'other' }} />, { api })
  await waitFor(() => expect(api.hamletCounts).toHaveResolved())
  await waitFor(() => expect(screen.queryAllByText('Thôn gửi về')).toHaveLength(Number(inUse)))
})

it('says how many forms wait for somebody with more rights', async () => {
  await list([], { hamletForms: answer({ forms: [], total: 0, counts: {}, unseen: 17 }) })
  expect(await screen.findByText(/^Còn 17 phiếu đang chờ/)).toBeDefined()
})

it('shows a return that entering has overruled', async () => {
  await list([form('Mét', { state: 'entered', reason: 'duplicate' })])
  expect(await screen.findByText(/đã vào sổ dù có người trả lại: Trùng phiếu/)).toBeDefined()
})

it.each([0, 17])('says that no form waits only if none waits for others either: %i', async (unseen) => {
  await list([], { hamletForms: answer({ forms: [], total: 0, counts: {}, unseen }) })
  const none = hamletFormsTexts.vi.inbound.empty.waiting
  expect(await screen.findAllByText(unseen === 0 ? none : /^Còn 17 phiếu đang chờ/)).toHaveLength(1)
  expect(screen.queryByText(unseen === 0 ? /^Còn/ : none)).toBeNull()
})
