import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { Cell, Collection, Field, Move, Rec, Saved, TakenStep, Values, Wrote } from '../../../base/api/types'
import type { FeeFields } from '../reception/payment'
import { boat, boats, schema, taskWith } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { fields, papersOf, statuses } from './dossier'
import { DossierPage } from './DossierPage'
import type { FakeApi } from '../../../testkit/calls'

const words = (text: string) => ({ vi: text, en: text })

const types: Record<string, Field['type']> = {
  [fields.papers]: 'list',
  [fields.missing]: 'list',
  [fields.said]: 'list',
}

const collection: Collection = {
  ...boats,
  title: 'ChuHoSo',
  code: fields.number,
  official: fields.official,
  fee: {
    amount: 'Phi',
    paid: fields.feePaid,
    officer: 'NguoiThuPhi',
    receipt: '',
    exemption: 'LyDoMienPhi',
  } as FeeFields,
  person: { name: 'ChuHoSo', number: '', phone: fields.phone, address: '', email: '', born: '' },
  answers: {
    lines: fields.said,
    procedures: {
      '1.001193': { applicant: [], questions: [{ id: 'mother', field: 'TenMe', label: 'Họ tên mẹ', required: true }] },
    },
  },
  fields: ['ChuHoSo', 'TenMe', ...Object.values(fields)].map((name) => ({
    ...(boats.fields[1] as Field),
    name,
    label: words(name === fields.phone ? 'Số điện thoại' : name),
    type: types[name] ?? 'text',
    required: false,
  })),
}

const move = (id: string, label: string, more: Partial<Move> = {}): Move => ({
  id,
  label: words(label),
  asks: [],
  offers: [],
  values: {},
  slip: '',
  concludes: ['sign', 'finish', 'hand-over'].includes(id),
  ...more,
})

const step = (id: string, label: string, officer: string, more: Partial<TakenStep> = {}): TakenStep => ({
  move: id,
  label: words(label),
  officer,
  at_ms: Date.parse('2026-11-23T03:00:00Z'),
  ...more,
})

const dossier = (values: Values, more: Partial<Rec> = {}): Rec => ({
  ...boat(),
  title: 'Vàng Mí Thử',
  task: taskWith({ who: 'Vàng Mí Thử', about: 'Đăng ký khai sinh' }),
  values: { ChuHoSo: 'Vàng Mí Thử', [fields.what]: 'Đăng ký khai sinh', [fields.status]: '2', ...values },
  ...more,
})

async function open(record: Rec, answers: Partial<FakeApi> = {}) {
  const saved = () => Promise.resolve(record)
  const api = fakeApi({ record: saved, move: vi.fn(saved), change: vi.fn(saved), takeBack: vi.fn(saved), ...answers })
  await draw(<DossierPage schema={schema} collection={collection} record={record} readOnly={false} />, { api })
  return api
}

it('has one button for the next step, which a double click takes once, and the rest in a menu', async () => {
  const moves = [move('assign-by-field', 'Giao cho Sơn', { next: true }), move('stop', 'Dừng xử lý')]
  const api = await open(dossier({}, { moves }))
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Vàng Mí Thử · Đăng ký khai sinh')
  expect(screen.queryByText('Dừng xử lý')).toBeNull()
  await userEvent.dblClick(screen.getByRole('button', { name: 'Giao cho Sơn' }))
  await userEvent.click(screen.getByRole('button', { name: 'Việc khác' }))
  await screen.findByRole('menuitem', { name: 'Dừng xử lý' })
  expect(api.move).toHaveBeenCalledTimes(1)
})

const openQuestion = { title: words('Còn câu hỏi bắt buộc'), text: words('Họ tên mẹ') }

it('asks before handing over with required answers open', async () => {
  const moves = [move('hand-over', 'Trả kết quả', { offers: [fields.collector], warnings: [openQuestion] })]
  const api = await open(dossier({}, { moves }))
  await userEvent.click(screen.getByRole('button', { name: 'Trả kết quả' }))
  const dialog = within(await screen.findByRole('dialog'))
  expect((await dialog.findByRole('alert')).textContent).toContain('Họ tên mẹ')
  expect(api.move).not.toHaveBeenCalled()
  await userEvent.click(dialog.getByRole('button', { name: 'Vẫn trả kết quả' }))
  expect(api.move).toHaveBeenCalledTimes(1)
})

it.each([
  ['Sai tên trẻ', { title: words('Trả lại để sửa · Páo'), text: words('Sai tên trẻ') }],
  ['Giấy chứng sinh', { title: words('Còn thiếu'), papers: ['Giấy chứng sinh'] }],
])('warns of “%s” at the hand-over, where a second Enter does nothing', async (warning, found) => {
  const moves = [move('hand-over', 'Trả kết quả', { offers: [fields.collector], warnings: [found] })]
  const api = await open(dossier({}, { moves }))
  await userEvent.click(screen.getByRole('button', { name: 'Trả kết quả' }))
  const dialog = within(await screen.findByRole('dialog'))
  await dialog.findByRole('button', { name: 'Vẫn trả kết quả' })
  await waitFor(() => expect(document.activeElement?.textContent).toContain(warning))
  await userEvent.keyboard('{Enter}')
  expect(api.move).not.toHaveBeenCalled()
})

it('gives the focus to the heading when the last step has taken its button away', async () => {
  const page = (moves: Move[]) => (
    <DossierPage schema={schema} collection={collection} record={dossier({}, { moves })} readOnly={false} />
  )
  const { rerender } = await draw(page([move('hand-over', 'Trả kết quả', { next: true })]))
  screen.getByRole('button', { name: 'Trả kết quả' }).focus()
  rerender(page([]))
  expect(document.activeElement).toBe(screen.getByRole('heading', { level: 1 }))
})

it('claims no signature for a dossier that was just finished', async () => {
  await open(dossier({ [fields.status]: statuses.finished, [fields.finished]: '2026-11-23T03:00:00Z' }))
  screen.getByText('Xử lý xong', { selector: 'li' })
  expect(screen.queryByText('Ký')).toBeNull()
})

it('takes a step back only with a reason', async () => {
  const api = await open(dossier({}, { take_back: { id: 's1', step: step('hand-over', 'Trả kết quả', 'Hoa') } }))
  await userEvent.click(screen.getByRole('button', { name: 'Việc khác' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Thu hồi bước “Trả kết quả”' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Thu hồi' }))
  screen.getByText('Hãy ghi lý do.')
  await userEvent.type(screen.getByRole('textbox', { name: /Lý do/ }), 'Nhầm{Enter}')
  expect(api.takeBack).toHaveBeenCalledExactlyOnceWith('boats', 'b1', { step: 's1', reason: 'Nhầm' })
})

it('moves a paper that has come from the missing to the received', async () => {
  const api = await open(dossier({ [fields.status]: '5', [fields.missing]: ['Tờ khai', 'Giấy chứng sinh'] }))
  await userEvent.click(screen.getByRole('button', { name: 'Đã nhận: Tờ khai' }))
  expect(api.change).toHaveBeenCalledWith('boats', 'b1', {
    version: 'v1',
    values: { [fields.papers]: ['Tờ khai'], [fields.missing]: ['Giấy chứng sinh'] },
  })
})

it('receives no paper while the status is undecided', async () => {
  await open(dossier({ [fields.status]: '5', [fields.missing]: ['Tờ khai'] }, { conflicts: [fields.status] }))
  screen.getByText('Tờ khai')
  expect(screen.queryByRole('button', { name: 'Đã nhận: Tờ khai' })).toBeNull()
})

it('tells a step that was written for a form, with what else was saved', async () => {
  const wrote = (field: string, value: string) => ({ what: 'written', field, value, replaced: [] }) as unknown as Wrote
  const [was_first_due_ms, first_due_ms] = [Date.parse('2026-11-24T10:00:00Z'), Date.parse('2026-11-27T10:00:00Z')]
  const deadline = { ...step('correct-deadline', 'Sửa hạn ban đầu', 'Páo'), was_first_due_ms, first_due_ms }
  const saves = [
    { step: { ...deadline, edit: true, note: 'Ghi nhầm' }, wrote: [wrote(fields.code, '1.2')] },
    { step: { ...step('correct-holder', 'Sửa người đã xử lý', 'Páo'), edit: true, to: 'Sơn' }, wrote: [] },
  ].map((save, i) => ({ id: String(i), officer: 'Páo', at_ms: 0, ...save }) as unknown as Saved)
  await open(dossier({}), { history: () => Promise.resolve({ saves, total: 2, next: null, older: false, damaged: 0 }) })
  const told = await screen.findByText('Sửa hạn ban đầu: Ghi nhầm')
  expect(told.textContent).toMatch(/hạn ban đầu từ .*24\/11\/2026.* thành .*27\/11\/2026.* đổi thủ tục sang “1.2”/)
  screen.getByText('Sửa người đã xử lý (Sơn)')
})

it('tells choices, refunds, corrections and dates from paper', async () => {
  const over = (field: string, value: unknown, ...old: unknown[]) =>
    ({ field, value, replaced: old.map((was) => ({ field, value: was })) }) as Wrote
  const moved = { wrote: [over(fields.finished, '30/12', '4/1')], corrects: [fields.finished] }
  const saves = [
    { booking: { refund: 16000, choice: true } },
    { booking: { refund: 0, choice: true } },
    { booking: { refund: 8000 }, reason: 'Rút hồ sơ' },
    { booking: { refund: 8000, cancels: true }, reason: 'Bấm nhầm' },
    { booking: { refund: -8000 }, reason: 'Nộp lại' },
    { ...moved, reason: 'Theo bản giấy' },
    moved,
    { wrote: [over(fields.finished, '2026-11-23T03:00:00Z')], step: step('finish', 'Xử lý xong', 'Hoa') },
    { wrote: [over('Phi', 9000, 8000, 9000), over(fields.feePaid, '2026-11-23T03:00:00Z')] },
    { wrote: [over(fields.status, '5', '9', '5')], step: step('', 'Chọn giữ “Yêu cầu bổ sung”', 'Hoa') },
  ].map((save, i) => ({ id: String(i), officer: 'Hoa', at_ms: 0, wrote: [], ...save }) as Saved)
  await open(dossier({}), { history: () => Promise.resolve({ saves, total: 5, next: null, older: false, damaged: 0 }) })
  for (const sentence of [
    'Chọn cách ghi phí được giữ. Hoàn 16.000 đ',
    'Chọn cách ghi phí được giữ',
    'Hoàn 8.000 đ: Rút hồ sơ',
    'Hủy khoản 8.000 đ ghi nhầm: Bấm nhầm',
    'Thu 8.000 đ: Nộp lại',
    /^Đính chính .* từ “4\/1” thành “30\/12”: Theo bản giấy$/,
    /^Đính chính .*: không có lý do kèm theo$/,
    /ghi là .*23\/11\/2026/,
    'Thu phí 9.000 đ',
  ])
    await screen.findByText(sentence)
  expect(screen.queryByText(/thời hạn dừng từ đây/)).toBeNull()
})

it('knows that the papers of an older dossier have come, unless they were listed afterwards', () => {
  const written = (at_ms: number) => ({ siblings: [{ at_ms }] }) as Cell
  const listedAt = (ms: number) =>
    papersOf(
      dossier(
        { [fields.missing]: ['Tờ khai'], [fields.papersComplete]: '2026-11-23T03:00:00Z' },
        { cells: { [fields.missing]: written(ms), [fields.papersComplete]: written(2) } },
      ),
    )
  expect(listedAt(1)).toEqual({ missing: [], received: ['Tờ khai'] })
  expect(listedAt(3)).toEqual({ missing: ['Tờ khai'], received: [] })
})

it('shows corrected and uncertain times in the history', async () => {
  const at_ms = Date.parse('2026-11-20T03:00:00Z')
  const save = (id: string, more: Partial<Saved>) => ({ id, officer: 'Hoa', at_ms, wrote: [], ...more }) as Saved
  const saves = [
    save('3', { redates: true }),
    save('2', { step: step('finish', 'Xử lý xong', 'Hoa'), corrected_ms: Date.parse('2026-11-23T03:00:00Z') }),
    save('1', { step: step('assign', 'Phân công', 'Hoa', { to: 'Sơn' }), uncertain: true }),
  ]
  await open(dossier({}), { history: () => Promise.resolve({ saves, total: 3, next: null, older: false, damaged: 0 }) })
  await screen.findByText('Sửa lại ngày giờ do đồng hồ của máy sai')
  expect(screen.getByTitle('23/11/2026 10:00').closest('li')?.textContent).toMatch(/Xử lý xong.*sai ghi 20\/11\/2026/)
  expect(screen.getByText(/chưa chắc đúng/).closest('li')?.textContent).toContain('Giao cho Sơn')
})

it('tells the history in sentences', async () => {
  const save = (id: string, wrote: Partial<Wrote>[], taken?: TakenStep) =>
    ({ id, officer: 'Hoa', at_ms: 0, step: taken, wrote: wrote.map((w) => ({ replaced: [], lost: 0, ...w })) }) as Saved
  const saves = [
    save('10', [{ field: 'ChuHoSo', value: 'Mai', replaced: [{ value: 'Mai' }] as Wrote['replaced'] }]),
    save('9', [], step('', 'Chuyển trạng thái', 'Hoa', { back: true })),
    save('8', [{ field: 'ChuHoSo', value: 'Mai', replaced: [{ value: 'Mài' }] as Wrote['replaced'] }]),
    save('7', [{ field: 'Phi', value: 9000 }]),
    save('6', [{ field: fields.feePaid, value: '2026-11-23T03:00:00Z' }]),
    save('5', [{ field: 'Phi', value: 8000 }]),
    save('4', [], step('hand-over', 'Trả kết quả', 'Hoa', { back: true, note: 'Nhầm người' })),
    save('3', [], step('assign', 'Phân công', 'Hoa', { to: 'Sơn' })),
    save('2', [{ what: 'written', field: fields.phone, value: '0912000118', lost: 1 }]),
    save('1', [{ what: 'created' }, { what: 'written', field: fields.received, value: '2026-10-21T02:00:00Z' }]),
  ]
  await open(dossier({}), { history: () => Promise.resolve({ saves, total: 4, next: null, older: false, damaged: 0 }) })
  for (const sentence of [
    'Thu hồi bước “Trả kết quả”: Nhầm người',
    'Giao cho Sơn',
    'Sửa số điện thoại',
    'Thu phí 8.000 đ',
    'Sửa chuHoSo từ “Mài” thành “Mai”',
    'Sửa chuHoSo',
    'Thu hồi lần đổi trạng thái',
    'Vào sổ hồ sơ đã tiếp nhận ngày 21/10/2026',
  ])
    await screen.findByText(sentence)
})

it('prints a control slip with a row for each handover, as the node has judged it', async () => {
  const print = vi.spyOn(window, 'print').mockImplementation(() => undefined)
  const steps = [
    step('assign', 'Phân công', 'Hoa', { to: 'Sơn', timing: 'early' }),
    step('process', 'Nhận xử lý', 'Sơn'),
    step('submit', 'Trình ký', 'Sơn', { timing: 'early' }),
    step('sign', 'Ký duyệt', 'Páo', { at_ms: Date.parse('2026-11-26T03:00:00Z'), timing: 'late' }),
  ]
  const record = dossier({ [fields.due]: '2026-11-30T10:00:00Z' }, { steps })
  await open(record)
  await userEvent.click(screen.getByRole('button', { name: 'In' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: /Phiếu kiểm soát/ }))
  await waitFor(() => expect(print).toHaveBeenCalled())
  expect(Array.from(document.querySelectorAll('[data-paper] tbody tr'), (row) => row.textContent).slice(1, 4)).toEqual([
    '1. Giao: Hoa2. Nhận: Sơn23/11/2026 10:00Trước hạn',
    '1. Giao: Sơn2. Nhận: Páo23/11/2026 10:00Trước hạnTrình ký',
    '1. Giao: Páo2. Nhận: 26/11/2026 10:00Quá hạnKý duyệt',
  ])
})

it.each([
  [['TenMe'], 1],
  [[], 0],
])('lists the questions that the node finds unanswered: %j', async (unanswered, notes) => {
  await open(dossier({ [fields.code]: '1.001193', [fields.said]: ['Họ tên mẹ: để sau'] }, { unanswered }))
  await screen.findByRole('button', { name: 'Sửa: Nội dung khai' })
  expect(screen.queryAllByText('Còn phải hỏi:')).toHaveLength(notes)
})

it('still lists an unanswered question after the hand-over', async () => {
  await open(dossier({ [fields.code]: '1.001193', [fields.status]: '10' }, { unanswered: ['TenMe'] }))
  within(screen.getByLabelText('Việc còn lại')).getByRole('button', { name: 'Ghi câu trả lời' })
})

it("shows a leader's objection", async () => {
  const label = { vi: 'Trả lại để sửa', en: 'Send back' }
  await open(dossier({}, { objection: { move: 'send-back', label, at_ms: 1, officer: 'Páo', note: 'Sai tên mẹ' } }))
  screen.getByText('Trả lại để sửa · Páo:')
  screen.getByText('Sai tên mẹ')
})

it.each([
  [{ subject: 'Quàng Văn Pâng' }, 'Quàng Văn Pâng · Khai tử', ' · người nộp: Quàng Văn Sơn'],
  [{ subject: 'QUÀNG VĂN SƠN' }, 'QUÀNG VĂN SƠN · Khai tử', ''],
  [{ unnamed: true }, 'Quàng Văn Sơn (người nộp) · Khai tử', ''],
])('heads the page with whom the dossier is about: %j', async (subject, heading, applicant) => {
  const task = taskWith({ who: 'Quàng Văn Sơn', short: 'Khai tử', hamlet: 'Bản Cũ', ...subject })
  await open(dossier({}, { task }))
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe(heading)
  screen.getByText(`chưa có mã trên Cổng · Bản Cũ${applicant}`)
})

it.each([
  ['sign', 'Ký duyệt', 'Vẫn ký duyệt'],
  ['finish', 'Xử lý xong', 'Vẫn xử lý xong'],
])('asks about an open answer before the step %s, and a second Enter does nothing', async (id, name, anyway) => {
  const api = await open(dossier({}, { moves: [move(id, name, { next: true, warnings: [openQuestion] })] }))
  await userEvent.click(screen.getByRole('button', { name }))
  const confirm = await screen.findByRole('button', { name: anyway })
  await waitFor(() => expect(document.activeElement?.textContent).toContain('Họ tên mẹ'))
  await userEvent.keyboard('{Enter}')
  expect(api.move).not.toHaveBeenCalled()
  await userEvent.click(confirm)
  expect(api.move).toHaveBeenCalledTimes(1)
})

it('shows no box while a complete dossier awaits its signature, which takes one click', async () => {
  const requests = [{ field: 'TrinhKyLuc', label: words('Chờ ký'), since_ms: 0, details: [] }]
  const api = await open(dossier({}, { requests, moves: [move('sign', 'Ký duyệt', { next: true })] }))
  expect(screen.getByLabelText('Việc còn lại').childNodes).toHaveLength(0)
  await userEvent.click(screen.getByRole('button', { name: 'Ký duyệt' }))
  expect(api.move).toHaveBeenCalledTimes(1)
})

it('asks before finishing a dossier whose extension nobody has decided', async () => {
  const warnings = [{ title: words('Chờ duyệt gia hạn') }]
  const api = await open(dossier({}, { moves: [move('finish', 'Xử lý xong', { next: true, warnings })] }))
  await userEvent.click(screen.getByRole('button', { name: 'Xử lý xong' }))
  const confirm = await screen.findByRole('button', { name: 'Vẫn xử lý xong' })
  within(screen.getByRole('dialog')).getByText('Chờ duyệt gia hạn')
  expect(api.move).not.toHaveBeenCalled()
  await userEvent.click(confirm)
  expect(api.move).toHaveBeenCalledTimes(1)
})

it('gives no hour for a due date that has none', async () => {
  await open(dossier({ [fields.due]: '2026-11-30T23:59:00+07:00' }))
  screen.getByText(/trong ngày 30\/11\/2026/)
  expect(screen.queryByText(/trước 23:59/)).toBeNull()
})

it('promises no day for a result that was handed over on an unknown one', async () => {
  await open(dossier({ [fields.due]: '2026-11-30T23:59:00+07:00', [fields.status]: '10' }))
  expect(screen.queryByText(/trong ngày 30\/11\/2026/)).toBeNull()
})

it('shows a field that the province has added while it is empty, with a way to fill it in', async () => {
  const added: Field = { ...(boats.fields[1] as Field), name: 'tinh_dien', label: words('Diện ưu tiên') }
  const extended: Collection = {
    ...collection,
    fields: [...collection.fields, added],
    sections: [{ label: words('Tỉnh yêu cầu thêm'), fields: [added.name] }],
  }
  const record = dossier({})
  const api = fakeApi({ record: () => Promise.resolve(record) })
  await draw(<DossierPage schema={schema} collection={extended} record={record} readOnly={false} />, { api })
  const card = within(screen.getByText('Diện ưu tiên').closest('section') as HTMLElement)
  expect(card.getByRole('heading').textContent).toBe('Tỉnh yêu cầu thêm')
  onTestFinished(() => history.replaceState(null, '', '/'))
  await userEvent.click(card.getByRole('button', { name: 'Sửa: Tỉnh yêu cầu thêm' }))
  expect(document.activeElement).toBe(screen.getByRole('textbox', { name: 'Diện ưu tiên' }))
})

it.each([
  [{ [fields.official]: 'G09.20-261123-0001' }, /^mã trên Cổng G09.20-261123-0001$/],
  [{}, /^chưa có số, đang dùng mã TẠM-AAAA/],
])('names an imported dossier by the code that it came with, or says that it has no number', async (values, lead) => {
  const numbered = collection.fields.map((one) => (one.name === fields.number ? { ...one, generated: 'number' } : one))
  const record = dossier({ [fields.number]: 'TẠM-AAAA', ...values })
  const props = { schema, collection: { ...collection, fields: numbered as Field[] }, record, readOnly: false }
  await draw(<DossierPage {...props} />, { api: fakeApi({ record: () => Promise.resolve(record) }) })
  expect(screen.getByText(lead)).toBeDefined()
})
