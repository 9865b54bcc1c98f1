import { expect, it } from 'vitest'
import { numberOf } from './Lines'

it.each([
  ['tasks', 'NV 76-1/2026 Họp thôn', 'NV 76-1/2026'],
  ['tasks', 'Họp thôn', ''],
  ['petitions', 'PA 3-1/2026', 'PA 3-1/2026'],
])('finds the number of a line of %s titled %s', (collection, title, want) => {
  expect(numberOf({ collection, title, subject: 'Họp thôn' })).toBe(want)
})
