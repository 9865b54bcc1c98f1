import { expect, test } from 'vitest'
import { showSince } from './time'

test('a moment in the next year keeps its hour', () => {
  const [eve, newYear] = [Date.parse('2026-12-31T08:00+07:00'), Date.parse('2027-01-01T16:00+07:00')]
  expect(showSince(newYear, eve)).toBe('16:00, 1/1/2027')
  expect(showSince(eve, newYear)).toBe('31/12/2026')
})
