import { expect, it } from 'vitest'
import { byFolded, hasTyped, nameKey } from './fold'

it('finds a choice without its accents', () => {
  const options = [
    { value: '4', label: 'Đang xử lý' },
    { value: '9', label: 'Đã xử lý xong' },
  ]
  expect(byFolded({ options, search: 'dang xu', limit: 10 })).toEqual([options[0]])
})

it.each([
  ['Cơlâu Nâm', 'Cơ Lâu Nâm', 'Cơ-lâu Nâm'],
  ["H'Bia", 'H’ Bia', 'HʼBia', 'Hbia'],
])('takes %s for one name in every spelling', (...spellings) => {
  expect(new Set(spellings.map(nameKey)).size).toBe(1)
  for (const label of spellings) for (const typed of spellings) expect(hasTyped(`Bà ${label}`, typed)).toBe(true)
})

it('joins neither numbers nor the end of one word with the next', () => {
  expect(hasTyped('Tổ 1-2', 'to 12')).toBe(false)
  expect(hasTyped('Văn Hoa', 'nho')).toBe(false)
})

it.each([
  ['Ma Thị Thúy', 'Ma Thị Thúy'],
  ['ma thi thuý', 'Ma Thị Thúy'],
  ['Thú', 'Ma Thị Thúy'],
  ['thuy', 'Ma Thị Thuy'],
  ['Đan', 'Lò Đan'],
])('puts the accents of "%s" first, also within a group', (search, first) => {
  const labels = ['Ma Thị Thủy', 'Ma Thị Thuy', 'Ma Thị Thúy', 'Lò Dân', 'Lò Đan']
  const items = labels.map((label) => ({ value: label, label }))
  const found = byFolded({ options: items, search, limit: 10 })
  expect(found[0]).toMatchObject({ label: first })
  expect(byFolded({ options: [{ group: 'Xã', items }], search, limit: 10 })).toEqual([{ group: 'Xã', items: found }])
})
