import { expect, it } from 'vitest'
import { readPeriod, usualPeriods } from './periods'

// It is still 2026 in UTC.
const now = Date.parse('2027-01-01T00:30:00+07:00')

it.each([
  ['2026', '01/01/2026', '31/12/2026'],
  ['Năm 2025', '01/01/2025', '31/12/2025'],
  ['tháng 12', '01/12/2026', '31/12/2026'],
  ['thang 1', '01/01/2027', '31/01/2027'],
  ['2/2024', '01/02/2024', '29/02/2024'],
  ['tháng 12 năm 2026', '01/12/2026', '31/12/2026'],
  ['tháng 3, 2025', '01/03/2025', '31/03/2025'],
  ['tháng 1 năm ngoái', '01/01/2026', '31/01/2026'],
  ['Quý 4', '01/10/2026', '31/12/2026'],
  ['quy I', '01/01/2027', '31/03/2027'],
  ['Quý III/2025', '01/07/2025', '30/09/2025'],
  ['quý 2 năm 2026', '01/04/2026', '30/06/2026'],
  ['Q4 2025', '01/10/2025', '31/12/2025'],
  ['ngày 5 tháng 12 năm 2026', '05/12/2026', '05/12/2026'],
  ['5/12/2026', '05/12/2026', '05/12/2026'],
  ['28/12', '28/12/2026', '28/12/2026'],
  ['hôm qua', '31/12/2026', '31/12/2026'],
])('reads "%s" as a period', (typed, from, to) => {
  expect(readPeriod(typed, now)).toEqual({ from, to })
})

it.each(['', '12', 'tháng 13', 'quý 5', '0/2026', '31/02/2026', 'đất'])('takes "%s" for no period', (typed) => {
  expect(readPeriod(typed, now)).toBeNull()
})

it('finds last month across the turn of the year', () => {
  const lastMonth = usualPeriods(now).find(({ name }) => name === 'lastMonth')
  expect(lastMonth?.condition).toEqual({ from: '01/12/2026', to: '31/12/2026' })
})
