import { expect, test } from 'vitest'
import { gather, maxRows } from './gather'

test.each([3, maxRows, maxRows + 1])('a list of %i rows is whole, or known to be cut', async (rows) => {
  const { items, cut } = await gather<number, number>((at = 1) =>
    Promise.resolve({ items: [at], next: at < rows ? at + 1 : null }),
  )
  expect([items.length, items.at(-1), cut]).toEqual([Math.min(rows, maxRows), items.length, rows > maxRows])
})
