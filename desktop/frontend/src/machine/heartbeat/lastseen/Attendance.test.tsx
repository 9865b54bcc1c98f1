import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { CoveredDevice, MachineAttendance } from '../../../base/api/types'
import { draw, fakeApi } from '../../../testkit/render'
import { UnheardAlert } from './Attendance'
import { MachinesPage } from '../../machines/MachinesPage'

const box = { device: 'd1', name: 'Máy một', role: 'box', self: false, last_heard_ms: null } as CoveredDevice
const main: MachineAttendance = { device: 'd1', name: 'Máy một', main: true, last_ms: 1, not_in_use: false }
const spare: MachineAttendance = { device: 'd2', name: 'Máy kho', main: false, not_in_use: false }

it('names only the unheard machines in the alert', async () => {
  const late = { ...spare, device: 'd3', name: 'Máy ba', last_ms: Date.UTC(2026, 10, 2), unheard_ms: 1 }
  const attendance = () => Promise.resolve([main, { ...spare, unheard_ms: 1 }, late])
  await draw(<UnheardAlert />, { api: fakeApi({ attendance }) })
  expect(await screen.findByText(/“Máy kho” .* chưa từng đồng bộ/)).toBeDefined()
  expect(screen.getByText(/“Máy ba” vắng tin từ 02\/11\/2026/)).toBeDefined()
  expect(screen.queryByText(/Máy một/)).toBeNull()
})

it('marks a PC that has sent nothing as not in use, and takes that back', async () => {
  let row: MachineAttendance = { ...spare, unheard_ms: 1 }
  const setMachineUse = vi.fn((_: string, inUse: boolean) => {
    row = { ...spare, not_in_use: !inUse }
    return Promise.resolve({ in_use: inUse })
  })
  const attendance = () => Promise.resolve([main, row])
  await draw(<MachinesPage />, { api: fakeApi({ machines: () => Promise.resolve([box]), attendance, setMachineUse }) })
  const mark = await screen.findByRole('button', { name: 'Không dùng… Máy kho' })
  expect(within(mark.closest('tr') as HTMLElement).getAllByRole('button')).toEqual([mark])
  expect(screen.queryByRole('button', { name: 'Không dùng… Máy một' })).toBeNull()
  await userEvent.click(mark)
  await userEvent.click(await screen.findByRole('button', { name: 'Đánh dấu không dùng' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Dùng lại… Máy kho' }))
  expect(screen.queryByText(/chưa từng đồng bộ/)).toBeNull()
  await userEvent.click(await screen.findByRole('button', { name: 'Dùng lại' }))
  expect(setMachineUse.mock.calls).toEqual([
    ['d2', false],
    ['d2', true],
  ])
})
