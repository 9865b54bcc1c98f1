import { expect, it } from 'vitest'
import { rank } from './rank'
import type { About, CommuneFigures } from './calls'

const commune = (name: string, value: number | null, cases = 0, apart?: 'few') =>
  ({ name, values: [{ value }], standings: [{ cases, apart }] }) as CommuneFigures

const communes = [
  commune('A', 100, 30),
  commune('B', 80, 30),
  commune('C', null),
  commune('D', 100, 40),
  commune('E', 100, 3, 'few'),
]

it.each([
  ['high', ['D 1', 'A 1', 'B 3', 'E null', 'C null']],
  ['low', ['B 1', 'D 2', 'A 2', 'E null', 'C null']],
])('gives equal communes one place, the busier first, and the unranked last, if %s is better', (better, order) => {
  expect(rank(communes, 0, { better } as About).map(({ name, place }) => `${name} ${place}`)).toEqual(order)
})
