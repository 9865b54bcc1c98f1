import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { AllowanceCard } from './Allowance'

const low = {
  limit_mb: 100,
  renewal_day: 5,
  renews_ms: Date.parse('2027-01-05T00:00+07:00'),
  used_bytes: 91 * 1024 * 1024,
  low: true,
  main_low: false,
  backlog: { uploads: 3, upload_bytes: 2048, downloads: 1000, update: true },
}
const allowance = () => Promise.resolve(low)

it('says what is used, what waits and until when', async () => {
  await draw(<AllowanceCard callsProvince />, { api: fakeApi({ allowance }) })
  for (const text of [/91 MB trong 100 MB/, /chờ đến ngày 05\/01\/2027/, /3 \(2 KB\)/, /1\.000\+/, /chờ tải về/])
    expect(await screen.findByText(text)).toBeDefined()
})

it('refuses an ambiguous number, and leaves the count alone when the allowance is raised', async () => {
  const setAllowance = vi.fn(allowance)
  await draw(<AllowanceCard callsProvince />, { api: fakeApi({ allowance, setAllowance }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Đặt hạn mức…' }))
  const limit = await screen.findByLabelText('Hạn mức mỗi tháng (MB)')
  await userEvent.type(limit, '.0{Enter}')
  await screen.findByText(/Hãy nhập số nguyên/)
  await userEvent.type(limit, '{Backspace}{Backspace}0{Enter}')
  expect(setAllowance.mock.calls.flat()[0]).toEqual({ limit_mb: 1000, renewal_day: 5 })
})
