import { expect, it } from 'vitest'
import { withCapitals } from './names'

it.each([
  ['nguyễn thị ánh', 'Nguyễn Thị Ánh'],
  ['đặng văn ước ', 'Đặng Văn Ước '],
  ['khổng văn có', 'Khổng Văn Có'],
  ["h'bia niê", "H'Bia Niê"],
  ['h’ bia mlô', 'H’ Bia Mlô'],
  ['y-blă', 'Y-Blă'],
  ["k'sor", "K'Sor"],
  ['cơ-lâu nâm', 'Cơ-lâu Nâm'],
  ['giàng a sử', 'Giàng A Sử'],
  ['lò ánh'.normalize('NFD'), 'Lò Ánh'.normalize('NFD')],
])('gives %s its capitals', (typed, name) => expect(withCapitals(typed)).toBe(name))

it.each(['', 'an', 'an ', "h'", "H'bia niê", 'Công ty cổ phần', 'LÒ AN', 'lo an 1952', 'không có', 'chua ro'])(
  'has nothing to offer for “%s”',
  (typed) => expect(withCapitals(typed)).toBeNull(),
)
