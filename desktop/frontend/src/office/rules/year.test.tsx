import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Calendar } from '../../base/api/types'
import { fakeDrafts, reopen } from '../../testkit/drafts'
import { draw, fakeApi } from '../../testkit/render'
import { ConfirmYear, YearReminder } from './ConfirmYear'
import type { FakeApi } from '../../testkit/calls'

/** Years up to `lastKnown` are announced. Each year has two days off. */
const calendars =
  (lastKnown: number): FakeApi['calendar'] =>
  (year) => {
    const days: Calendar['days'] = ['01-24', '01-25'].map((day) => ({
      day: `${year}-${day}`,
      work: false,
      name: { vi: 'Tết', en: 'Tết' },
      basis: 'Bộ luật Lao động',
      confidence: '?',
      from: 'country',
    }))
    return Promise.resolve({ year, known: year <= lastKnown, to_confirm: lastKnown + 1, days, weeks: [] })
  }

it('confirms the first open year with the corrected days, once each is in that year and has a basis', async () => {
  const confirmYear = vi.fn<FakeApi['confirmYear']>(() => new Promise(() => {}))
  await draw(<ConfirmYear year={null} close={vi.fn()} />, { api: fakeApi({ calendar: calendars(2027), confirmYear }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Bỏ ngày 24/01/2028' }))
  await userEvent.click(screen.getByRole('button', { name: 'Thêm ngày' }))
  await userEvent.keyboard('5/2/2029')
  const confirm = screen.getByRole('button', { name: /^Xác nhận lịch năm 2028/ })
  await userEvent.click(confirm)
  expect(screen.getByText('Cần một ngày của năm 2028')).toBeDefined()
  expect(confirmYear).not.toHaveBeenCalled()

  const last = (label: string) => screen.getAllByLabelText(label).at(-1) as HTMLElement
  await userEvent.clear(last('Ngày'))
  await userEvent.type(last('Ngày'), '5/2')
  await userEvent.selectOptions(last('Nghỉ hay làm'), 'work')
  await userEvent.type(last('Dịp'), 'Làm bù')
  await userEvent.type(screen.getByLabelText(/^Căn cứ/), 'TB 1')
  await userEvent.click(confirm)
  expect(confirmYear).toHaveBeenCalledWith(2028, {
    basis: 'TB 1',
    days: [
      { day: '2028-01-25', name: 'Tết', work: false },
      { day: '2028-02-05', name: 'Làm bù', work: true },
    ],
  })
})

it('keeps the corrected days and their basis until the year is confirmed', async () => {
  const { kept, calls } = fakeDrafts()
  const confirmYear = vi.fn<FakeApi['confirmYear']>()
  const api = fakeApi({ ...calls, calendar: calendars(2027), confirmYear })
  const open = () => draw(<ConfirmYear year={null} close={vi.fn()} />, { api })
  await open()
  await userEvent.click(await screen.findByRole('button', { name: 'Bỏ ngày 24/01/2028' }))
  await userEvent.type(screen.getByLabelText(/^Căn cứ/), 'TB 1')
  await reopen(kept, open)
  await userEvent.click(screen.getByRole('button', { name: /^Xác nhận lịch năm 2028/ }))
  await waitFor(() => expect(kept).toEqual([]))
  expect(confirmYear).toHaveBeenCalledWith(2028, {
    basis: 'TB 1',
    days: [{ day: '2028-01-25', name: 'Tết', work: false }],
  })
})

it('reminds of the year that the node wants confirmed', async () => {
  const begin = vi.fn()
  await draw(<YearReminder begin={begin} />, { api: fakeApi({ calendar: calendars(2026) }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Xem và xác nhận' }))
  expect(begin).toHaveBeenCalledWith(2027)
})
