import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { UnsentFiles } from '../../feature/network/UnsentFiles'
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
  for (const text of [
    /91 MB trong 100 MB/,
    /chờ đến ngày 05\/01\/2027/,
    /3 \(2 KB\)/,
    /1\.000\+/,
    /chờ tải về/,
    /ở xã trước/,
  ])
    expect(await screen.findByText(text)).toBeDefined()
})

it('refuses an ambiguous number, and leaves the count alone when the allowance is raised', async () => {
  const setAllowance = vi.fn(allowance)
  await draw(<AllowanceCard callsProvince />, { api: fakeApi({ allowance, setAllowance }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Đặt hạn mức…' }))
  const limit = await screen.findByLabelText('Hạn mức mỗi tháng (MB)')
  await userEvent.type(limit, '.0{Enter}')
  await screen.findByText(/Hãy nhập số nguyên/, { selector: 'li' })
  await userEvent.type(limit, '{Backspace}{Backspace}0{Enter}')
  expect(setAllowance.mock.calls.flat()[0]).toEqual({ limit_mb: 1000, renewal_day: 5 })
})

it('warns before the count is forgotten, and advises on a late renewal day', async () => {
  await draw(<AllowanceCard callsProvince />, { api: fakeApi({ allowance }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Đặt hạn mức…' }))
  await screen.findByText(/29, 30 hoặc 31, hãy nhập 1/)
  expect(screen.queryByText(/Bỏ hạn mức/)).toBeNull()
  await userEvent.clear(screen.getByLabelText('Hạn mức mỗi tháng (MB)'))
  expect(screen.getByText(/Bỏ hạn mức.*91 MB/)).toBeDefined()
})

it.each([
  [100, 'wait'],
  [90, 'bad'],
])('colours the bar for 91 of %i MB', async (limit_mb, tone) => {
  const api = fakeApi({ allowance: () => Promise.resolve({ ...low, limit_mb }) })
  await draw(<AllowanceCard callsProvince />, { api })
  expect((await screen.findByRole('progressbar')).style.accentColor).toBe(`var(--${tone})`)
})

it.each([low, { ...low, low: false, main_low: true }])('names the allowance for unsent files: %#', async (state) => {
  await draw(<UnsentFiles count={5} />, { api: fakeApi({ allowance: () => Promise.resolve(state) }) })
  expect(await screen.findByText(/5 tệp đính kèm đang chờ vì hạn mức/)).toBeDefined()
})
