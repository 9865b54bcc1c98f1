import { expect, it } from 'vitest'
import { readable } from './sentence'

const officers = [
  { id: 'dia-chinh', name: 'Hồ Thị Linh' },
  { id: 'hoa', name: 'Lý Thị Hoa' },
  { id: 'hoa2', name: 'Lý Thị Hoa' },
]

it.each([
  ['cho cán bộ “dia-chinh” trên máy “hoa”.', 'dia-chinh, hoa', 'cho cán bộ Hồ Thị Linh trên máy “hoa”.'],
  ['cho cán bộ “hoa2”.', 'hoa2, Máy 2', 'cho cán bộ Lý Thị Hoa (hoa2).'],
  ['cho cán bộ “la”.', 'la, Máy 2', 'cho cán bộ “la”.'],
  ['đã chặn máy “hoa”.', 'hoa', 'đã chặn máy “hoa”.'],
  ['từ 2026-11 đến 2026-12.', 'Công bố a: 2 chỉ số, 2026-11 đến 2026-12, b', 'từ 11/2026 đến 12/2026.'],
  ['đã sao lưu dữ liệu vào 2026-11.', '2026-11', 'đã sao lưu dữ liệu vào 2026-11.'],
])('words the sentence %s', (sentence, about, want) => {
  expect(readable(sentence, about, officers)).toBe(want)
})
