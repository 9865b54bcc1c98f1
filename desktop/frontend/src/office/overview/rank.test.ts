import { expect, it } from 'vitest'
import { ends, figuresFor, rank } from './rank'
import type { About, CommuneFigures } from './calls'

const onTime = { id: 'dossiers.on_time', better: 'high' } as About
const commune = (name: string, value: number | null, late = 0, inTime = 0) =>
  ({ name, values: [{ value }, { value: inTime }], standings: [{ cases: late + inTime }] }) as CommuneFigures

it('gives equal communes one place, lists the busier first, and leaves out those without a value', () => {
  expect(figuresFor(onTime)).toEqual(['dossiers.on_time', 'dossiers.in_time'])
  const communes = [commune('A', 100, 0, 3), commune('B', 80, 2, 8), commune('C', null), commune('D', 100, 0, 40)]
  expect(rank(communes, onTime).map((row) => [row.commune.name, row.place, row.sample?.all])).toEqual([
    ['D', 1, 40],
    ['A', 1, 3],
    ['B', 3, 10],
  ])
})

it.each([
  [1, [0], []],
  [3, [0, 1], [2]],
  [12, [0, 1, 2, 3, 4], [11, 10, 9, 8, 7]],
])('shows none of %i communes as both best and worst', (n, best, worst) => {
  const communes = Array.from({ length: n }, (_, i) => commune(String(i), i))
  const shown = ends(rank(communes, { ...onTime, better: 'low' }))
  expect([shown.best, shown.worst].map((rows) => rows.map(({ value }) => value))).toEqual([best, worst])
})
