import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw } from '../../testkit/render'
import { PeriodPicker } from './PeriodPicker'

it.each([
  ['2026-12-01', '2026-12-31', 'year', '2026-01-01..2026-12-31'],
  ['2026-12-01', '2026-12-31', 'quarter', '2026-10-01..2026-12-31'],
  ['2026-01-01', '2026-12-31', 'month', '2026-12-01..2026-12-31'],
  ['2027-01-01', '2027-12-31', 'month', '2027-01-01..2027-01-31'],
])('on 5 January 2027, goes from %s..%s by %s to %s', async (from, to, length, period) => {
  const ask = vi.fn()
  await draw(<PeriodPicker period={{ from, to }} asOfMs={Date.UTC(2027, 0, 5)} ask={ask} />)
  await userEvent.selectOptions(screen.getByRole('combobox'), length)
  expect(ask).toHaveBeenCalledWith({ period })
})
