import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { fakeDrafts, reopen } from '../../../../testkit/drafts'
import { boat } from '../../../../testkit/pack'
import { draw, fakeApi } from '../../../../testkit/render'
import { HoursPage } from './HoursPage'
import type { FakeApi } from '../../../../testkit/calls'

it('keeps changed hours until they are saved', async () => {
  const { kept, calls } = fakeDrafts()
  const create = vi.fn<FakeApi['create']>(() => Promise.resolve(boat({})))
  const weeks = [
    { since: '2026-01-01', hours: [{ weekdays: [1, 2, 3, 4, 5], spans: [{ from: '07:30', to: '11:30' }] }] },
  ]
  const api = fakeApi({ ...calls, create, calendar: (year) => Promise.resolve({ year, known: true, days: [], weeks }) })
  const open = async () => {
    await draw(<HoursPage />, { api })
    await userEvent.click(await screen.findByRole('button', { name: 'Đổi giờ làm việc' }))
  }
  await open()
  await userEvent.click(await screen.findByRole('checkbox', { name: /Bảy/i }))
  await userEvent.tripleClick(screen.getByLabelText('Áp dụng từ ngày'))
  await userEvent.keyboard('04/01/2027')
  await reopen(kept, open)
  expect(screen.getByRole<HTMLInputElement>('checkbox', { name: /Bảy/i }).checked).toBe(true)
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(kept).toEqual([]))
  expect(create.mock.calls[0]?.[1]).toMatchObject({ TuNgay: '2027-01-04' })
})
