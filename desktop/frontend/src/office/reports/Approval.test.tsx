import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import { draw, fakeApi } from '../../testkit/render'
import { Approval } from './Approval'
import type { TotalPreview } from './calls'
import type { FakeApi } from '../../testkit/calls'

const coverage = { answered: 2, asked: 3 }
const approved = { at_ms: 1, by: 'lan', coverage, arrived: false, outdated: false }
const total = (sum: string, more: Partial<TotalPreview> = {}) =>
  ({
    request: {},
    coverage,
    version: `of ${sum}`,
    blocks: [{ boxed: true, rows: [{ cells: [{ ref: 'C4', text: sum }] }] }],
    ...more,
  }) as TotalPreview
const press = async (name: string) => userEvent.click(await screen.findByRole('button', { name }))

it('shows the new total when a late answer refuses the approval, and approves that one next', async () => {
  const approveReportTotal = vi
    .fn<FakeApi['approveReportTotal']>()
    .mockRejectedValueOnce(new Problem('conflict', 409, 'Số liệu vừa thay đổi.'))
    .mockResolvedValue(total('19', { approved }))
  const api = fakeApi({
    reportTotal: () => Promise.resolve(total('17')),
    previewReportTotal: () => Promise.resolve(total('19')),
    approveReportTotal,
  })
  await draw(<Approval id="r" />, { api })
  await press('Xem bản gửi trung ương')
  await press('Duyệt và gửi')
  await screen.findByText('19')
  expect(screen.getByText('Số liệu vừa thay đổi.')).toBeDefined()
  await press('Duyệt và gửi')
  await screen.findByText(/đang chờ trung ương nhận/)
  expect(approveReportTotal.mock.calls.map(([, version]) => version)).toEqual(['of 17', 'of 19'])
})

it('points out a change, and shows the sum with a long number before that is approved', async () => {
  const number = { key: 'k', commune: 'Xã Thử', name: 'Kinh phí', value: '2000000000', confirmed: false }
  const approveReportTotal = vi.fn<FakeApi['approveReportTotal']>().mockResolvedValue(total(''))
  const api = fakeApi({
    reportTotal: () =>
      Promise.resolve(total('≥ 5', { long_numbers: [number], approved: { ...approved, outdated: true } })),
    previewReportTotal: () => Promise.resolve(total('2000000005', { long_numbers: [{ ...number, confirmed: true }] })),
    approveReportTotal,
  })
  await draw(<Approval id="r" />, { api })
  await screen.findByText(/đã thay đổi sau lần duyệt này/)
  await press('Xem bản gửi trung ương')
  await userEvent.click(await screen.findByLabelText('Xã Thử, Kinh phí: 2000000000'))
  await screen.findByText('2000000005')
  await press('Duyệt và gửi')
  expect(approveReportTotal).toHaveBeenCalledWith('r', 'of 2000000005', ['k'])
})

it('ticks the round amounts at once, and no other long number', async () => {
  const numbers = ['2000000000', '4195001234', '1250300000'].map((value) => ({
    key: value,
    commune: '',
    name: '',
    value,
    confirmed: false,
  }))
  const previewReportTotal = vi.fn<FakeApi['previewReportTotal']>().mockResolvedValue(total(''))
  const api = fakeApi({ reportTotal: () => Promise.resolve(total('', { long_numbers: numbers })), previewReportTotal })
  await draw(<Approval id="r" />, { api })
  await press('Xem bản gửi trung ương')
  await press('Đánh dấu 2 số tròn nghìn')
  expect(previewReportTotal).toHaveBeenCalledWith('r', ['2000000000', '1250300000'])
})
