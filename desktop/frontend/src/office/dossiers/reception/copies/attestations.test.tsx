import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Collection, Values } from '../../../../base/api/types'
import { SessionProvider } from '../../../../base/ui/session'
import { RecordForm } from '../../../../feature/record/RecordForm'
import { boat, field, nodeState, schema as boats } from '../../../../testkit/pack'
import { fakeDrafts, reopen } from '../../../../testkit/drafts'
import { draw, fakeApi } from '../../../../testkit/render'
import { CopiesPage } from './CopiesPage'
import { WordingDialog } from './WordingDialog'
import { inWords } from '../../../../base/format/inWords'
import { fillWording } from './wording'
import type { FakeApi } from '../../../../testkit/calls'

const both = (vi: string) => ({ vi, en: vi })
const base = boats.collections[0] as Collection
const fields = {
  name: 'Ai',
  paper: 'Giay',
  pages: '',
  copies: '',
  fee: 'Phi',
  at: 'Luc',
  officer: 'Thu',
  signer: 'Ky',
  note: '',
}
const named = (name: string, type: 'text' | 'integer' | 'datetime' = 'text') => field(name, type, { label: both(name) })
const transactions: Collection = {
  ...base,
  id: 'transactions',
  code: 'SoChungThuc',
  asks: ['Ai', 'Giay', 'Loai', 'Phi'],
  fields: [
    ...['SoChungThuc', 'Ai', 'Giay', 'Thu', 'Ky'].map((name) => named(name)),
    named('Phi', 'integer'),
    named('Luc', 'datetime'),
    field('Loai', 'code', { label: both('Loai'), list: 'Loai' }),
  ],
  copies: fields,
}
const schema = {
  ...boats,
  collections: [transactions],
  code_lists: {
    Loai: {
      label: both('Loại'),
      source: null,
      confidence: '?' as const,
      open: false,
      items: ['GiaoDich', 'SuaDoi', 'MienPhi'].map((code) => ({ code, label: both(code) })),
    },
  },
}
const office = { office: 'UBND XÃ THỬ', signer: 'Hoàng Văn Mẫu, Chủ tịch' }
const entry = (values: Values) =>
  boat({}, { collection: 'transactions', values: { SoChungThuc: '7-1/2026', Luc: '2026-04-20T18:00:00Z', ...values } })

it('writes the numbers of a date in words', () => {
  expect([1, 10, 11, 15, 21, 24, 30, 2000, 2005, 2026, 2110].map(inWords)).toEqual([
    'một',
    'mười',
    'mười một',
    'mười lăm',
    'hai mươi mốt',
    'hai mươi tư',
    'ba mươi',
    'hai nghìn',
    'hai nghìn không trăm linh năm',
    'hai nghìn không trăm hai mươi sáu',
    'hai nghìn một trăm mười',
  ])
})

it('fills a wording in by the office’s day, and leaves dots for what is unknown', () => {
  const fill = (wording: string, values: Values) => fillWording(wording, transactions, entry(values), office)
  expect(fill('{Ngay}/{Thang}: {BangChu}', {})).toBe(
    '21/04: ngày hai mươi mốt, tháng tư, năm hai nghìn không trăm hai mươi sáu',
  )
  expect(fill('{So} {Quyen} {TenNguoiKy}; {ChucDanh}', {})).toBe('7 1/2026 Hoàng Văn Mẫu; Chủ tịch')
  expect(fill('{So} {TenNguoiKy} {Giay} {Ai} {Sai}', { SoChungThuc: 'TẠM-AAAA', Ky: 'Lò Thị Ký', Ai: '{So}' })).toBe(
    '…………… Lò Thị Ký …………… {So} {Sai}',
  )
})

it('charges a transaction by its kind, and then offers the wording that applied on its day', async () => {
  const create = vi.fn((_: string, values: Values) => Promise.resolve(entry(values)))
  const search = () => Promise.resolve({ items: [], total: 0, next: null, as_of_ms: nodeState.now_ms })
  const nextCopy: FakeApi['nextCopy'] = (_, day) =>
    Promise.resolve({
      number: '7-1/2026',
      fee: { first: 0, more: 0, most: 0, basis: '' },
      ...office,
      attestation_fees: { GiaoDich: 50_000, SuaDoi: 30_000 },
      attestation_wordings: { GiaoDich: day === '2026-04-21' ? 'Số {So}: {Ai}' : 'Lời khác', CanCu: 'Văn bản mẫu' },
    })
  const session = { secret: 's', officer: { id: 'o1', name: 'Lò Thị Hòa' }, passwordSet: true, byCode: false }
  await draw(
    <SessionProvider value={{ session, signOut: () => undefined, lock: () => undefined, askPassword: () => undefined }}>
      <CopiesPage schema={schema} collection={transactions} fields={fields} />
    </SessionProvider>,
    { api: fakeApi({ create, search, nextCopy }) },
  )
  const fee = await screen.findByLabelText<HTMLInputElement>('Phi')
  expect(fee.value).toBe('50.000')
  await userEvent.click(screen.getByRole('combobox', { name: 'Loai' }))
  await userEvent.click(await screen.findByRole('option', { name: 'MienPhi' }))
  expect(fee.value).toBe('0')
  await userEvent.type(screen.getByLabelText('Ai'), 'Lục Thị Sen{Enter}')
  expect(create.mock.calls[0]?.[1]).toEqual({ Ai: 'Lục Thị Sen', Loai: 'MienPhi', Phi: 0, Thu: 'Lò Thị Hòa' })
  const dialog = within(await screen.findByRole('dialog'))
  await dialog.findByText('Số 7: Lục Thị Sen')
  await userEvent.click(dialog.getByRole('button', { name: 'Sửa lời chứng' }))
  await waitFor(() => expect(dialog.getByRole<HTMLTextAreaElement>('textbox').value).toBe('Số 7: Lục Thị Sen'))
  expect(dialog.getByText('Văn bản mẫu')).toBeDefined()
})

it('keeps an adjusted wording until it is printed', async () => {
  const { kept, calls } = fakeDrafts()
  const print = vi.spyOn(window, 'print').mockImplementation(() => undefined)
  const dialog = <WordingDialog schema={schema} collection={transactions} record={entry({})} close={vi.fn()} />
  const open = () => draw(dialog, { api: fakeApi(calls) })
  await open()
  await userEvent.click(screen.getByRole('button', { name: 'Sửa lời chứng' }))
  await userEvent.type(screen.getByRole('textbox'), 'Có người làm chứng')
  await reopen(kept, open)
  await userEvent.click(screen.getByRole('button', { name: 'In' }))
  expect(print).toHaveBeenCalledOnce()
  expect(screen.getByRole<HTMLTextAreaElement>('textbox').value).toContain('Có người làm chứng')
  await waitFor(() => expect(kept).toEqual([]))
})

it('asks for the fee of a new entry in the general form, and takes 0', async () => {
  const create = vi.fn((_: string, values: Values) => Promise.resolve(entry(values)))
  await draw(
    <RecordForm schema={schema} collection={transactions} record={null} onSaved={vi.fn()} onCancel={vi.fn()} />,
    { api: fakeApi({ create }) },
  )
  await userEvent.keyboard('Mai{Control>}{Enter}{/Control}')
  expect(screen.getByRole('alert').textContent).toContain('Miễn phí thì ghi 0')
  expect(create).not.toHaveBeenCalled()
  await userEvent.type(screen.getByLabelText('Phi', { selector: 'input' }), '0{Control>}{Enter}{/Control}')
  await waitFor(() => expect(create.mock.calls[0]?.[1]).toEqual({ Ai: 'Mai', Phi: 0 }))
})
