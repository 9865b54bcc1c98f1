import { expect, it } from 'vitest'
import { readable } from './sentence'

it.each([
  ['từ 2026-11 đến 2026-12.', 'Công bố a: 2 chỉ số, 2026-11 đến 2026-12, b', 'từ 11/2026 đến 12/2026.'],
  ['đã sao lưu dữ liệu vào 2026-11.', '2026-11', 'đã sao lưu dữ liệu vào 2026-11.'],
])('words the sentence %s', (sentence, about, want) => {
  expect(readable(sentence, about)).toBe(want)
})
