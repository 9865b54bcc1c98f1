import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { dayMs } from '../../../base/format/time'
import { schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { RedatingPage } from './RedatingPage'
import type { FakeApi } from '../../../testkit/calls'
import type { MisdatedRecord } from './calls'

const monday = Date.parse('2026-11-23T09:30+07:00')

const record = (id: string, more: Partial<MisdatedRecord> = {}): MisdatedRecord => ({
  key: `key-${id}`,
  collection: 'boats',
  id,
  code: id,
  title: '',
  reason: 'wrong',
  estimated: false,
  turns_late: false,
  dates: [{ field: 'At', label: { vi: 'Ngày nhận', en: '' }, recorded_ms: monday - 3 * dayMs, proposed_ms: monday }],
  deadlines: [],
  saved_by: [{ officer: 'Hoa', device_name: 'Máy B' }],
  ...more,
})

async function open(records: MisdatedRecord[], mayDecide = true) {
  const decideDates = vi.fn<FakeApi['decideDates']>().mockResolvedValue({ decided: 1, refused: [] })
  const misdatedRecords = () => Promise.resolve({ records, more: false, may_decide: mayDecide })
  await draw(<RedatingPage schema={schema} />, { api: fakeApi({ misdatedRecords, decideDates }) })
  await screen.findByRole('table')
  return decideDates
}

const button = (name: string) => screen.getByRole<HTMLButtonElement>('button', { name })

it('accepts the selected records, and says why one was refused', async () => {
  const decide = await open([record('A1'), record('B2')])
  decide.mockResolvedValue({ decided: 0, refused: [{ id: 'A1', message: { vi: 'Vừa thay đổi.', en: '' } }] })
  await userEvent.click(screen.getByRole('checkbox', { name: /B2/ }))
  await userEvent.click(button('Sửa theo đề nghị (1)'))
  expect(decide).toHaveBeenCalledWith({ keys: ['key-A1'] })
  expect((await screen.findByText('Vừa thay đổi.')).closest('tr')?.textContent).toContain('A1')
})

it('selects no uncertain proposal, and asks before it keeps the dates', async () => {
  const decide = await open([record('A1', { reason: 'set_back', estimated: true, turns_late: true })])
  expect(screen.getByRole('table').textContent).toMatch(/ước tính.*trễ hạn/)
  expect(button('Sửa theo đề nghị (0)').disabled).toBe(true)
  await userEvent.click(screen.getByRole('checkbox', { name: 'Chọn tất cả' }))
  await userEvent.click(button('Giữ nguyên…'))
  expect(decide).not.toHaveBeenCalled()
  await userEvent.click(button('Giữ nguyên'))
  expect(decide).toHaveBeenCalledWith({ keys: ['key-A1'], keep: true })
})

it('selects no estimate, even if the clock was certainly wrong', async () => {
  const decide = await open([record('A1', { estimated: true }), record('B2')])
  await userEvent.click(button('Sửa theo đề nghị (1)'))
  expect(decide).toHaveBeenCalledWith({ keys: ['key-B2'] })
})

it('says who saved a record, and on which machine', async () => {
  await open([record('A1')])
  expect(screen.getByRole('table').textContent).toContain('Hoa · Máy B')
})

it('sends another date once it can be read', async () => {
  const decide = await open([record('A1')])
  await userEvent.click(button('Ghi ngày khác…'))
  const field = screen.getByRole('textbox')
  await userEvent.clear(field)
  await userEvent.type(field, '31/02{Enter}')
  await screen.findByText(/Hãy ghi ngày và giờ/, { selector: 'li' })
  await userEvent.clear(field)
  await userEvent.type(field, '22/11/2026 09:30{Enter}')
  expect(decide).toHaveBeenCalledExactlyOnceWith({ keys: ['key-A1'], at_ms: monday - dayMs })
})

it('offers no decision to an officer who is no leader', async () => {
  await open([record('A1')], false)
  expect(screen.queryByRole('checkbox')).toBeNull()
  expect(screen.queryByRole('button', { name: /Sửa theo/ })).toBeNull()
})
