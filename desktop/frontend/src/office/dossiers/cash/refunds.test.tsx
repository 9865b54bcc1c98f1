import { act, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import type { Collection, Values } from '../../../base/api/types'
import { NextSteps } from '../../../feature/record/RecordActions'
import { ReasonQuestion } from '../../../feature/record/ReasonQuestion'
import { boat, boats, nodeState, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import type { Entry } from './cashEntries'
import { CashPage } from './CashPage'
import { DossierFee } from '../reception/DossierFee'
import type { FeeFields } from '../reception/payment'
import type { FakeApi } from '../../../testkit/calls'

const fee = { amount: 'Phi', paid: 'Luc', officer: 'Thu', receipt: 'BienLai', exemption: 'Mien' } as FeeFields
const collection: Collection = { ...boats, fee }
const paid = { Phi: 8000, Luc: '2026-11-20T03:00:00Z', Thu: 'Hoa' }
const payment: Entry = {
  collection: 'boats',
  id: 'b1',
  code: 'HS-1',
  kind: 'payment',
  paid_ms: Date.parse(paid.Luc),
  officer: 'Hoa',
  amount: 8000,
  receipt: '',
}
const refund: Entry = { ...payment, kind: 'refund', amount: -3000, booking: 'R1', reason: 'Thu thừa' }
const node = () => Promise.resolve(nodeState)

async function open(values: Values, entries: Entry[], step = 'withdraw') {
  const moves = [
    { id: step, label: { vi: 'Bước', en: 'Step' }, asks: [], offers: ['Ten'], values: {}, slip: '', next: true },
  ]
  const record = { ...boat(values), moves }
  const saved = () => Promise.resolve(record)
  const held = entries.reduce((sum, { amount }) => sum + amount, 0)
  const calls = {
    change: vi.fn<FakeApi['change']>(saved),
    move: vi.fn<FakeApi['move']>(saved),
    refund: vi.fn<FakeApi['refund']>(saved),
  }
  const recordCash = () => Promise.resolve({ version: 'v1', held, refunded: values.Luc ? 8000 - held : 0, entries })
  await draw(
    <ReasonQuestion>
      <DossierFee section={{ label: null, fields: [] }} collection={collection} record={record} readOnly={false} />
      <NextSteps schema={schema} collection={collection} record={record} />
    </ReasonQuestion>,
    { api: fakeApi({ ...calls, record: saved, recordCash, node }) },
  )
  return calls
}

const press = async (name: string) => userEvent.click(await screen.findByRole('button', { name }))
const confirmStep = () => userEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Bước' }))
const giveReason = async (text: string) => userEvent.type(await screen.findByRole('textbox', { name: 'Lý do' }), text)

it('refunds no more than was paid, and only with a reason', async () => {
  const api = await open(paid, [payment])
  await press('Hoàn tiền')
  const amount = screen.getByLabelText('Số tiền (đồng)')
  await userEvent.clear(amount)
  await userEvent.type(amount, '9000{Enter}{Enter}')
  screen.getByText(/không quá 8.000/, { selector: 'li' })
  screen.getByText('Hãy ghi lý do.')
  await userEvent.type(amount, '{Backspace}')
  await giveReason('Thừa{Enter}')
  expect(api.refund.mock.calls).toEqual([['boats', 'b1', { version: 'v1', amount: 900, reason: 'Thừa' }]])
})

it.each([
  ['Hủy khoản ghi nhầm', { cancels: 'R1' }],
  ['Thu lại', { amount: -3000 }],
])('undoes a refund with “%s”', async (button, sent) => {
  const api = await open(paid, [payment, refund])
  await screen.findByText(/Thu thừa/)
  await press(button)
  await giveReason('Nhầm{Enter}')
  expect(api.refund).toHaveBeenCalledWith('boats', 'b1', { version: 'v1', reason: 'Nhầm', ...sent })
})

it.each([true, false])('offers the rest of the fee with a withdrawal (ticked: %s)', async (ticked) => {
  const api = await open(paid, [payment, refund])
  await press('Bước')
  const offer = await screen.findByLabelText(/Hoàn lại 5.000/)
  if (ticked) await userEvent.click(offer)
  await confirmStep()
  await waitFor(() => expect(api.move).toHaveBeenCalledOnce())
  expect(api.refund.mock.calls.map(([, , { amount }]) => amount)).toEqual(ticked ? [5000] : [])
})

it('takes the fee once with a hand-over, whichever request has to be repeated', async () => {
  const api = await open({ Phi: 8000 }, [], 'hand-over')
  api.change.mockRejectedValueOnce(new Problem('conflict', 409, 'Chưa thu được'))
  api.move.mockRejectedValueOnce(new Problem('conflict', 409, 'Chưa trả được'))
  await press('Bước')
  await userEvent.click(await screen.findByLabelText(/Thu 8.000/))
  await userEvent.type(screen.getByLabelText('Số biên lai điện tử'), '42')
  await confirmStep()
  await screen.findByText(/Chưa thu được/)
  expect(api.move).not.toHaveBeenCalled()
  await confirmStep()
  await screen.findByText(/Chưa trả được/)
  await confirmStep()
  await waitFor(() => expect(api.move).toHaveBeenCalledTimes(2))
  const [first, ...others] = api.change.mock.calls.map(([, , { values }]) => values)
  expect(first).toMatchObject({ Phi: 8000, Thu: 'Lò Thị Hòa', BienLai: '42' })
  expect(others).toEqual([first])
})

it('takes a refunded fee again with a hand-over', async () => {
  const api = await open(paid, [payment, { ...refund, amount: -8000 }], 'hand-over')
  await press('Bước')
  await userEvent.click(await screen.findByLabelText(/Thu 8.000/))
  await confirmStep()
  await waitFor(() => expect(api.move).toHaveBeenCalledOnce())
  expect(api.refund.mock.calls).toEqual([['boats', 'b1', { version: 'v1', amount: -8000, reason: 'Bước' }]])
  expect(api.change).not.toHaveBeenCalled()
})

it('does not ask for a refunded overcharge at the hand-over', async () => {
  await open(paid, [payment, refund], 'hand-over')
  await screen.findByText(/Thu thừa/)
  await press('Bước')
  expect(within(await screen.findByRole('dialog')).queryByRole('checkbox')).toBeNull()
})

it('takes a further payment', async () => {
  const api = await open(paid, [payment])
  await press('Thu thêm')
  await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText('Số tiền (đồng)')))
  await userEvent.keyboard('3000')
  await giveReason('Thiếu{Enter}')
  expect(api.refund.mock.calls).toEqual([['boats', 'b1', { version: 'v1', amount: -3000, reason: 'Thiếu' }]])
})

it('asks for the reason of a correction, and keeps the form if she gives up', async () => {
  const api = await open(paid, [payment])
  const refusal = new Problem('invalid', 422, 'Vì sao?', [{ location: 'reason', message: 'Vì sao?' }])
  api.change.mockRejectedValueOnce(refusal).mockRejectedValueOnce(refusal)
  await press('Điều chỉnh phí')
  await userEvent.click(screen.getByLabelText('Đã thu tiền'))
  await press('Lưu')
  await giveReason('{Escape}')
  await press('Lưu')
  await giveReason('Nhầm{Enter}')
  await waitFor(() => expect(api.change).toHaveBeenCalledTimes(3))
  expect(api.change.mock.lastCall?.[2]).toEqual({ version: 'v1', values: { Luc: null, Thu: null }, reason: 'Nhầm' })
})

it('shows refunds and corrections in the day’s cash', async () => {
  const correction: Entry = { ...payment, kind: 'correction', amount: -1000, saved_by: 'Lan' }
  const other_days = [{ ...correction, reason: 'Gõ nhầm' }]
  const cash = () =>
    Promise.resolve({ total: 4000, takings: [], payments: [payment, refund, correction], damaged: 0, other_days })
  await draw(<CashPage schema={schema} />, { api: fakeApi({ cash, node }) })
  await screen.findByText(/Đã thu 8.000.*hoàn tiền .3.000.*đính chính .1.000/)
  screen.getByText(/Lan ghi lúc .* không có lý do/)
  expect(within(screen.getByRole('table', { name: /những ngày khác/ })).getByText(/Gõ nhầm/)).toBeTruthy()
})

/** An unpaid dossier, whose fee Hoa takes while Lò Thị Hòa has a dialog open. */
async function openBesideColleague() {
  const moves = [
    { id: 'hand-over', label: { vi: 'Bước', en: 'Step' }, asks: [], offers: ['Ten'], values: {}, slip: '', next: true },
  ]
  let record = { ...boat({ Phi: 8000 }), moves }
  let entries: Entry[] = []
  let client: QueryClient | undefined
  const read = () => Promise.resolve(record)
  const calls = {
    change: vi.fn<FakeApi['change']>(read),
    move: vi.fn<FakeApi['move']>(read),
    refund: vi.fn<FakeApi['refund']>((_, __, { version }) => Promise.resolve({ ...record, version: `${version}+` })),
  }
  const recordCash = () =>
    Promise.resolve({ version: record.version, held: 8000 * entries.length, refunded: 0, entries })
  function Live() {
    client = useQueryClient()
    const shown = useQuery({ queryKey: ['shown'], queryFn: read, initialData: record }).data
    return (
      <>
        <DossierFee section={{ label: null, fields: [] }} collection={collection} record={shown} readOnly={false} />
        <NextSteps schema={schema} collection={collection} record={shown} />
      </>
    )
  }
  await draw(<Live />, { api: fakeApi({ ...calls, record: read, recordCash, node }) })
  const colleaguePays = async () => {
    record = { ...boat(paid, { version: 'v2' }), moves }
    entries = [payment]
    await act(() => client?.invalidateQueries())
  }
  return { ...calls, colleaguePays }
}

const secondPayment = [
  { version: 'v2', amount: -8000, reason: 'Thu hai lần' },
  { version: 'v2+', amount: 8000, reason: 'Thu hai lần' },
]

it('says who has taken the fee meanwhile, and books the second payment with its refund', async () => {
  const api = await openBesideColleague()
  await press('Thu phí')
  await api.colleaguePays()
  await screen.findByText(/Hoa đã thu 8.000/)
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Lưu' }).disabled).toBe(true)
  await userEvent.click(screen.getByLabelText(/Tôi đã nhận 8.000/))
  await press('Lưu')
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(api.refund.mock.calls.map(([, , body]) => body)).toEqual(secondPayment)
  expect(api.change).not.toHaveBeenCalled()
})

it('says the same at a hand-over whose fee she has ticked', async () => {
  const api = await openBesideColleague()
  await press('Bước')
  await userEvent.click(await screen.findByLabelText(/Thu 8.000/))
  await api.colleaguePays()
  await screen.findByText(/Hoa đã thu 8.000/)
  await userEvent.click(screen.getByLabelText(/Tôi đã nhận 8.000/))
  await confirmStep()
  await waitFor(() => expect(api.move).toHaveBeenCalledOnce())
  expect(api.refund.mock.calls.map(([, , body]) => body)).toEqual(secondPayment)
  expect(api.change).not.toHaveBeenCalled()
})

it.each([true, false])('exempts a paid dossier only with its refund (paid before it opened: %s)', async (before) => {
  const api = await openBesideColleague()
  if (before) await api.colleaguePays()
  await press(before ? 'Điều chỉnh phí' : 'Thu phí')
  await userEvent.type(screen.getByLabelText('Lý do miễn phí', { selector: 'input' }), 'Hộ nghèo')
  if (!before) await api.colleaguePays()
  await screen.findByText(/Hoa đã thu 8.000/)
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Lưu' }).disabled).toBe(true)
  await userEvent.click(screen.getByLabelText(/Hoàn lại 8.000/))
  await press('Lưu')
  await waitFor(() => expect(api.change).toHaveBeenCalledOnce())
  expect(api.refund.mock.calls).toEqual([
    ['boats', 'b1', { version: 'v2', amount: 8000, reason: 'Miễn phí · Hộ nghèo' }],
  ])
  expect(api.change.mock.lastCall?.[2]).toEqual({ version: 'v2+', values: { Mien: 'Hộ nghèo' } })
})

it('does not ask an exempt citizen for her refunded fee at the hand-over', async () => {
  await open({ ...paid, Mien: 'Hộ nghèo' }, [payment, { ...refund, amount: -8000 }], 'hand-over')
  await screen.findByText(/Thu thừa/)
  await press('Bước')
  expect(within(await screen.findByRole('dialog')).queryByRole('checkbox')).toBeNull()
})
