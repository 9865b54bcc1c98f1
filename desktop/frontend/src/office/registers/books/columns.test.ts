import { expect, it } from 'vitest'
import type { Collection, Field } from '../../../base/api/types'
import { boats } from '../../../testkit/pack'
import type { YearBook } from './calls'
import { fittingColumns } from './columns'

const types: Record<string, Field['type']> = {
  So: 'text',
  DiaChi: 'text',
  Ngay: 'date',
  NoiDung: 'multiline',
  Han: 'date',
  GhiChu: 'text',
}
const fields = Object.entries(types).map(([name, type]) => ({ name, type, max: 100 }) as Field)
const register: Collection = { ...boats, fields, code: 'So', title: 'NoiDung', columns: ['So', 'NoiDung', 'Han'] }

const bookWith = (code: string) =>
  ({ fields: ['', 'So', '', ...Object.keys(types).slice(1)], rows: [{ id: 'a', cells: ['1', code] }] }) as YearBook

it.each([
  [560, ['serial', 'So', 'Ngay', 'NoiDung']],
  [660, ['serial', 'So', 'Ngay', 'NoiDung', 'Han']],
  [1600, ['serial', 'So', 'DiaChi', 'Ngay', 'NoiDung', 'Han', 'GhiChu']],
])('fits the most telling columns into %i px, in the order of the book', (width, names) => {
  const columns = fittingColumns(register, bookWith('BL-260706-1001'), width)
  expect(columns.map(({ field }) => field?.name ?? 'serial')).toEqual(names)
})

it('gives a long code its room at the cost of another column', () => {
  const [short, long] = ['1/2026', 'H05.12.34-260706-0001'].map((code) => fittingColumns(register, bookWith(code), 660))
  expect([short?.length, long?.length]).toEqual([5, 4])
  expect(long?.[1]?.px).toBeGreaterThan(21 * 8)
})

it('lets names, states and the subject take a second line, but no code or date', () => {
  const columns = fittingColumns(register, bookWith('1/2026'), 1600)
  expect(columns.filter(({ wraps }) => wraps).map(({ field }) => field?.name)).toEqual(['DiaChi', 'NoiDung', 'GhiChu'])
})
