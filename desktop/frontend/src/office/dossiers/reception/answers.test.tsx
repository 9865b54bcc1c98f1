import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { PaperReader } from '../suggest/PaperReader'
import type { Collection, Procedure, Values } from '../../../base/api/types'
import { entriesOf, nextOf, readLine } from '../portal/entry'
import { boat, boats, field, nodeState, schema } from '../../../testkit/pack'
import { drawPictures } from '../../../testkit/pictures'
import { fakeDrafts, keptDraft, reopen } from '../../../testkit/drafts'
import { draw, fakeApi } from '../../../testkit/render'
import { unreadLines } from './answers'
import { CashPage } from '../cash/CashPage'
import { DossierAnswers } from './DossierAnswers'
import { DossierFee } from './DossierFee'
import { nobody } from './person'
import { ReceptionPage } from './ReceptionPage'
import { emptyDraft, fields, saidIn, type Draft } from './state'
import type { FakeApi } from '../../../testkit/calls'

const words = (text: string) => ({ vi: text, en: text })
const answer = { answer: true }
const dossiers: Collection = {
  ...boats,
  id: 'dossiers',
  fields: [
    ...[...Object.values(fields), 'Ai', 'So', 'Phi'].map((name) => field(name, 'text')),
    field('NgaySinh', 'date', { year: 'NamSinh' }),
    field('NamSinh', 'integer'),
    field('TenMe', 'text', answer),
    field('SoMe', 'text', answer),
    field('SinhNgay', 'date', answer),
    field('Ben', 'code', { ...answer, list: 'Ben' }),
  ],
  person: { name: 'Ai', number: 'So', phone: '', address: '', email: '', born: 'NgaySinh' },
  fee: { amount: 'Phi', paid: 'Luc', officer: 'Thu', receipt: 'BienLai', exemption: 'Mien', copies: '', pages: '' },
  answers: {
    lines: fields.said,
    procedures: {
      '1.2': {
        applicant: [{ label: words('Đương sự'), name: 'TenMe', number: 'SoMe', born: 'SinhNgay', sex: '' }],
        questions: ['TenMe', 'SoMe', 'SinhNgay'].map((id) => ({ id, field: id, label: id, required: false })),
      },
      '1.1': {
        applicant: [{ label: words('Mẹ'), name: 'TenMe', number: 'SoMe', born: '', sex: 'female' }],
        questions: [
          { id: 'born', field: 'SinhNgay', label: 'Trẻ sinh ngày', required: true },
          { id: 'place', field: 'Ben', label: 'Nơi sinh', required: false },
          { id: 'mother', field: 'TenMe', label: 'Họ tên mẹ', required: true, formerly: 'Tên mẹ' },
          { id: 'mother_id', field: 'SoMe', label: 'Số của mẹ', required: false },
        ],
      },
    },
  },
}
const paper = (name: string, more = {}) => ({ name, kind: 'hand_in', copies: 1, note: '', ...more })
const papers = [paper('Tờ khai'), paper('Giấy chứng sinh'), paper('Giấy kết hôn', { optional: true })]
const birth = { code: '1.1', name: 'Khai sinh', short: '', fees: [], other_terms: [], cases: [{ name: '', papers }] }
const mother = { ...nobody, name: 'Lò Thị Mai', number: '004196000123', born: '1996' }
const saveKeys = '{Control>}{Enter}{/Control}'

async function receive(draft: Partial<Draft>, more: Partial<FakeApi> = {}) {
  const kept = {
    ...emptyDraft,
    code: '1.1',
    what: 'Khai sinh',
    person: mother,
    role: 'TenMe',
    said: { SinhNgay: '20/11' },
    ...draft,
  }
  const api = fakeApi({
    ...fakeDrafts(keptDraft('reception.dossiers', kept)).calls,
    procedure: () => Promise.resolve(birth as unknown as Procedure),
    due: () => Promise.resolve({ due_ms: null, provisional: false, steps: [], term: null, values: {} }),
    create: vi.fn((_: string, values: Values) => Promise.resolve(boat(values))),
    ...more,
  })
  await draw(<ReceptionPage collection={dossiers} openWhole={() => undefined} />, { api })
  await screen.findByLabelText('Tờ khai')
  const saved = async () => {
    await screen.findByText(/^Đã lưu [^n]/)
    return vi.mocked(api.create).mock.calls[0]?.[1]
  }
  return { api, saved }
}

it('ticks the required papers by one key, and takes the mother and her year of birth from the applicant', async () => {
  const { api, saved } = await receive({})
  expect(screen.queryAllByRole('checkbox', { checked: true })).toEqual([])
  await userEvent.type(screen.getByLabelText('Nơi sinh', { selector: 'input' }), 'ben h{Tab}')
  await userEvent.keyboard(`{F4}${saveKeys}`)
  expect(await saved()).toMatchObject({
    GiayToDaNhan: ['Tờ khai', 'Giấy chứng sinh'],
    TrangThaiHoSo: '2',
    Ben: '02',
    NamSinh: 1996,
    SinhNgay: '2026-11-20',
    TenMe: 'Lò Thị Mai',
    SoMe: '004196000123',
  })
  expect(api.printSlip).toHaveBeenCalledWith('dossiers', 'b1', 'receipt')
})

it('offers the supplement slip for a missing paper, and saves the dossier as waiting', async () => {
  const { api, saved } = await receive({ here: ['Tờ khai'] })
  await userEvent.keyboard(saveKeys)
  await screen.findByRole('link', { name: 'Giấy chứng sinh' })
  expect(screen.getAllByRole('button', { name: 'Lưu và in phiếu bổ sung' })).toHaveLength(1)
  expect(api.create).not.toHaveBeenCalled()
  await userEvent.keyboard(saveKeys)
  const values = await saved()
  expect(values).toMatchObject({ TrangThaiHoSo: '5', GiayToDaNhan: ['Tờ khai'], GiayToConThieu: ['Giấy chứng sinh'] })
  expect(values?.NgayYeuCauBoSung).toBe(values?.NgayTiepNhan)
  expect(api.printSlip).toHaveBeenCalledWith('dossiers', 'b1', 'missing')
})

it('saves without a missing paper that the officer does not need', async () => {
  const { saved } = await receive({ here: ['Tờ khai'] })
  await userEvent.keyboard(saveKeys)
  await userEvent.click(await screen.findByRole('button', { name: 'Không cần bổ sung' }))
  expect(screen.queryByRole('link', { name: 'Giấy chứng sinh' })).toBeNull()
  await userEvent.keyboard(saveKeys)
  expect(await saved()).not.toHaveProperty('GiayToConThieu')
})

it('warns once, and keeps an impossible day as it was typed', async () => {
  const warnings = [{ check: 'id', message: words('Số sai'), fields: ['SoMe'] }]
  const { saved } = await receive(
    { waived: true, said: { born: '31/02/2026' }, fee: { ...emptyDraft.fee, paid: true, receipt: '17' } },
    { preview: () => Promise.resolve({ warnings, fee: 16000, fee_basis: '' }) },
  )
  await screen.findByText(/^16\.000/)
  await userEvent.keyboard(saveKeys)
  expect((await screen.findByRole('alert')).textContent).toContain('Trẻ sinh ngày: Máy không đọc được')
  screen.getByRole('link', { name: 'Số sai' })
  await userEvent.keyboard(saveKeys)
  expect(await saved()).toMatchObject({
    NoiDungKhai: ['Trẻ sinh ngày: 31/02/2026'],
    Phi: 16000,
    Thu: 'Lò Thị Hòa',
    BienLai: '17',
  })
})

it.each([mother, { ...nobody, name: 'Vàng Thị Dợ' }])(
  'saves no parent that nobody has named: $name',
  async (person) => {
    const { saved } = await receive({ waived: true, role: null, person })
    expect(screen.queryByRole('radio', { checked: true })).toBeNull()
    await userEvent.keyboard(saveKeys)
    await screen.findByText(/có thể bổ sung sau/)
    await userEvent.keyboard(saveKeys)
    const values = await saved()
    expect([values?.Ai, values?.TenMe, values?.SoMe]).toEqual([person.name, undefined, undefined])
  },
)

it.each([
  ['{Enter} {Enter}', mother.name],
  ['{Enter}{Enter}', ''],
])('stops at the question who the applicant is, and goes on with "%s"', async (keys, name) => {
  await receive({ role: null, said: {} })
  await userEvent.type(screen.getByLabelText('Địa chỉ'), keys)
  expect(document.activeElement).toBe(screen.getByLabelText(/^Trẻ sinh ngày/))
  expect(screen.getByLabelText(/^Họ tên mẹ/)).toHaveProperty('value', name)
})

it.each([
  ['31/2/1990', []],
  ['01/02/2090', ['NgaySinh', 'SinhNgay']],
])('warns once of the birth date %s of somebody who applies for herself', async (born, flagged) => {
  const warnings = flagged.map((name) => ({ check: 'date-to-come', message: words(name), fields: [name] }))
  const { saved } = await receive(
    { code: '1.2', waived: true, said: {}, person: { ...mother, born } },
    { preview: () => Promise.resolve({ warnings, fee: 0, fee_basis: '' }) },
  )
  await userEvent.keyboard(saveKeys)
  expect((await screen.findByText(/^Ngày sinh/, { selector: 'li a' })).parentElement?.children).toHaveLength(1)
  await userEvent.keyboard(saveKeys)
  expect(await saved()).not.toHaveProperty(fields.said)
})

async function retype(from: string, to: string) {
  const input = screen.getByDisplayValue(from)
  await userEvent.clear(input)
  await userEvent.type(input, to)
}

it.each([
  ['TenMe', 'Vàng Thị Do', 'Vàng Thị Dợ'],
  ['SoMe', '004199000998', '004199000999'],
])('lets %s be emptied and typed again while no role is chosen', async (name, wrong, right) => {
  const { saved } = await receive({ code: '1.2', role: null, waived: true, said: { SinhNgay: '20/11', [name]: wrong } })
  await retype(wrong, right)
  await userEvent.keyboard(saveKeys)
  expect(await saved()).toMatchObject({ [name]: right })
})

it('takes nobody for the person concerned until the officer says so', async () => {
  const { saved } = await receive({ code: '1.2', role: null, waived: true, said: {} })
  expect(screen.queryByRole('radio', { checked: true })).toBeNull()
  await userEvent.keyboard(saveKeys)
  const values = await saved()
  expect([values?.Ai, values?.TenMe, values?.SoMe]).toEqual([mother.name, undefined, undefined])
})

it.each([
  ['cleared', () => userEvent.click(screen.getByRole('button', { name: 'Người khác' }))],
  [
    'typed over',
    () =>
      userEvent.type(screen.getByLabelText('Họ tên', { selector: 'input' }), '{Control>}a{/Control}Lò Văn Sơn{Tab}'),
  ],
  [
    'replaced by the card of a namesake',
    async () => {
      await userEvent.tripleClick(screen.getByLabelText('Số căn cước'))
      await userEvent.paste(`004170000456||${mother.name}|14021970|Nữ||02012022`)
    },
  ],
])('asks who the applicant is again when she is %s', async (_, replace) => {
  await receive({})
  screen.getByRole('radio', { name: 'Mẹ', checked: true })
  await replace()
  expect(screen.queryByRole('radio', { checked: true })).toBeNull()
  expect(screen.getByLabelText(/^Họ tên mẹ/)).toHaveProperty('value', '')
})

it('keeps the role while her accents and her number are corrected', async () => {
  await receive({ person: { ...mother, name: 'Lò Thị Mài' } })
  await userEvent.tripleClick(screen.getByLabelText('Họ tên', { selector: 'input' }))
  await userEvent.paste(mother.name)
  await userEvent.type(screen.getByLabelText('Số căn cước'), '{Backspace}4{Tab}')
  screen.getByRole('radio', { name: 'Mẹ', checked: true })
})

it('lets only a chosen role cover a typed answer', () => {
  const draft = { ...emptyDraft, code: '1.2', person: mother, said: { SoMe: '004199000999' } }
  expect(saidIn(dossiers, draft).SoMe).toBe('004199000999')
  expect(saidIn(dossiers, { ...draft, role: 'TenMe' }).SoMe).toBe(mother.number)
})

const stored = boat({
  MaTTHC: '1.1.000.00',
  Ben: '02',
  NamSinh: 1996,
  Phi: 0,
  NoiDungKhai: ['Trẻ sinh ngày: rằm tháng mười', 'Nơi sinh: Bến Hạ', 'Họ tên mẹ: để sau'],
})

it('shows what is open and what can’t be read, and saves only the answer that was typed', async () => {
  const change = vi.fn<FakeApi['change']>(() => Promise.resolve(stored))
  await draw(<DossierAnswers collection={dossiers} record={{ ...stored, unanswered: ['TenMe'] }} readOnly={false} />, {
    api: fakeApi({ change }),
  })
  await screen.findByText('Trẻ sinh ngày: rằm tháng mười')
  screen.getByText('Bến Hạ')
  expect(screen.getByText('Họ tên mẹ').nextSibling?.textContent).toBe('chưa ghi')
  await userEvent.click(screen.getByRole('button', { name: 'Sửa: Nội dung khai' }))
  await userEvent.type(screen.getByLabelText(/^Họ tên mẹ/), 'không có{Control>}{Enter}{/Control}')
  expect(change.mock.calls[0]?.[2].values).toEqual({ TenMe: 'không có' })
})

it('says once that nothing is answered', async () => {
  const record = { ...boat({ MaTTHC: '1.1.000.00' }), unanswered: ['TenMe', 'Ben'] }
  await draw(<DossierAnswers collection={dossiers} record={record} readOnly />)
  await screen.findByText('chưa ghi')
  expect(screen.queryByText('Họ tên mẹ')).toBeNull()
})

it('puts the cursor in the amount when the fee is opened', async () => {
  await receive({})
  await userEvent.click(screen.getByRole('button', { name: 'Ghi mức phí' }))
  expect(document.activeElement?.getAttribute('name')).toBe('fee-amount')
})

it('keeps the last keys when the window closes', async () => {
  const keepForm = vi.fn<FakeApi['keepForm']>(() => new Promise(() => undefined))
  await receive({}, { keepForm })
  await userEvent.type(screen.getByLabelText('Địa chỉ'), 'Nà')
  window.dispatchEvent(new Event('pagehide'))
  expect(keepForm.mock.lastCall?.[0].form).toMatchObject({ person: { address: 'Nà' } })
})

it('copies no choice and no fee of 0 to the portal', () => {
  const order = ['NgaySinh Sinh', 'NoiDungKhai', 'Phi'].map(readLine)
  const entries = entriesOf(schema, dossiers, stored, order, () => '')
  expect(entries.map(({ text }) => text)).toEqual(['1996', 'Bến Hạ', 'rằm tháng mười'])
  const first = entries[0]?.key ?? ''
  expect(nextOf(entries, new Set([first]), first)?.text).toBe('rằm tháng mười')
})

async function editFee(values: Values, button: string) {
  const change = vi.fn<FakeApi['change']>(() => Promise.resolve(stored))
  await draw(
    <DossierFee section={{ label: null, fields: [] }} collection={dossiers} record={boat(values)} readOnly={false} />,
    { api: fakeApi({ change }) },
  )
  await userEvent.click(screen.getByRole('button', { name: button }))
  return async () => {
    await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
    return change.mock.calls[0]?.[2].values
  }
}

it('records a payment with the amount that was paid', async () => {
  const save = await editFee({ Phi: 8000 }, 'Thu phí')
  await userEvent.type(screen.getByLabelText('Số biên lai điện tử'), '0042')
  expect(await save()).toEqual({
    Phi: 8000,
    Luc: expect.stringMatching(/^2026-11-23/) as string,
    Thu: 'Lò Thị Hòa',
    BienLai: '0042',
  })
})

it('asks before it receives a dossier whose fee is far above the usual one', async () => {
  const { api, saved } = await receive(
    { waived: true, here: ['Tờ khai', 'Giấy chứng sinh'], fee: { ...emptyDraft.fee, amount: '80.000.000' } },
    { preview: () => Promise.resolve({ warnings: [], fee: 0, fee_basis: '' }) },
  )
  await userEvent.keyboard(saveKeys)
  await screen.findByRole('link', { name: /80\.000\.000 đ.*cao khác thường/ })
  expect(api.create).not.toHaveBeenCalled()
  await userEvent.keyboard(saveKeys)
  expect(await saved()).toMatchObject({ Phi: 80_000_000 })
})

it('asks again about each unusual amount that is typed for a saved dossier', async () => {
  const save = await editFee({ Phi: 8000 }, 'Thu phí')
  await userEvent.type(screen.getByLabelText('Số tiền (đồng)'), '000')
  expect(await save()).toBeUndefined()
  await userEvent.type(screen.getByLabelText('Số tiền (đồng)'), '0')
  expect(await save()).toBeUndefined()
  await screen.findByRole('link', { name: /80\.000\.000 đ.*cao khác thường/ })
  expect(await save()).toMatchObject({ Phi: 80_000_000 })
})

it('keeps the reason for an exemption as a draft, and saves it on the version that was seen', async () => {
  const { kept, calls } = fakeDrafts()
  const change = vi.fn<FakeApi['change']>(() => Promise.resolve(stored))
  const open = async (version: string) => {
    const record = boat({ Phi: 8000 }, { version })
    await draw(
      <DossierFee section={{ label: null, fields: [] }} collection={dossiers} record={record} readOnly={false} />,
      {
        api: fakeApi({ ...calls, change }),
      },
    )
    await userEvent.click(screen.getByRole('button', { name: 'Thu phí' }))
  }
  await open('first')
  await userEvent.type(screen.getByLabelText('Lý do miễn phí', { selector: 'input' }), 'Nhà bị lũ cuốn')
  await reopen(kept, () => open('later'))
  expect(kept[0]?.form.edits).toEqual({ exemption: 'Nhà bị lũ cuốn' })
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(kept).toEqual([]))
  expect(change.mock.calls[0]?.[2]).toMatchObject({ version: 'first', values: { Phi: 0, Mien: 'Nhà bị lũ cuốn' } })
})

it('asks for a straight photo when no QR code was read', async () => {
  const api = fakeApi({
    readPaper: () => Promise.resolve([]),
    schema: () => Promise.resolve({ ...schema, collections: [{ ...boats, id: 'suggestions' }] }),
  })
  await draw(<PaperReader wanted={['name']} has={() => ''} onAccept={() => undefined} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Đọc từ giấy tờ' }))
  const input = document.querySelector('input[type="file"]') as HTMLInputElement
  drawPictures()
  await userEvent.upload(input, new File(['x'], 'card.jpg', { type: 'image/jpeg' }))
  await screen.findByText(/chụp thẳng/)
})

it('does not repeat an answer whose stored line has an earlier label', () => {
  const values = { MaTTHC: '1.1', TenMe: 'Lò Thị Mai', [fields.said]: ['Tên mẹ: Lò Thị Mai', 'Bà ngoại đi thay'] }
  expect(unreadLines(dossiers, values)).toEqual(['Bà ngoại đi thay'])
})

it('names the payments that may make the day’s cash wrong', async () => {
  const paid = { collection: 'dossiers', paid_ms: 0, officer: 'Hoa', amount: 4000, receipt: '' }
  const payments = [
    { ...paid, id: 'a', code: 'HS-1', repeats: '12/2026' },
    { ...paid, id: 'b', code: 'HS-2', conflict: true },
    { ...paid, id: 'c', code: 'HS-3', conflict: true, twice: true },
    { ...paid, id: 'c', code: 'HS-3', conflict: true, twice: true, officer: 'Lan' },
    { ...paid, id: 'd', code: 'HS-4', deleted: true },
  ]
  const cash = () => Promise.resolve({ total: 8000, takings: [], payments, damaged: 0 })
  await draw(<CashPage schema={schema} />, { api: fakeApi({ cash, node: () => Promise.resolve(nodeState) }) })
  expect(await screen.findByText(/HS-1.*12\/2026.*hai lần/)).toBeTruthy()
  expect(screen.getByText(/HS-2.*hai máy/)).toBeTruthy()
  expect(screen.getAllByText(/HS-3.*Mỗi lần thu/)).toHaveLength(1)
  expect(screen.getAllByText('Thu hai lần')).toHaveLength(2)
  expect(screen.getByText(/HS-4.*bị xóa ở máy khác/)).toBeTruthy()
})
