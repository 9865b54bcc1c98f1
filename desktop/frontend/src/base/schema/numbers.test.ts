import { expect, it } from 'vitest'
import { readNumber, typedNumber } from './numbers'

const area = { type: 'decimal', unit: 'ha' } as const
const money = { type: 'money' } as const

it.each([
  [area, '1,5', 1.5],
  [area, '1.5 HA', 1.5],
  [area, '1,125', 1.125],
  [area, '1.500,25', 1500.25],
  [area, '1.500.000', 1500000],
  [area, '-0,0001', -0.0001],
  [area, '1.500', 'ambiguousNumber'],
  [area, '1,500', 'ambiguousNumber'],
  [area, '0,00001', 'tooManyPlaces'],
  [area, '1000000000', 'badDecimal'],
  [area, '1,5 m2', 'badDecimal'],
  [money, '1.500.000 đ', 1500000],
  [money, '1,500', 1500],
  [money, '1,5', 'badMoney'],
  [money, '1500.000', 'badMoney'],
])('reads %o %s', (field, typed, want) => {
  expect(readNumber(field, typed)).toBe(want)
  if (typeof want === 'number') expect(readNumber(field, typedNumber(field, want))).toBe(want)
})
