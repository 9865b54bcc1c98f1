import { expect, it } from 'vitest'
import cases from '../../../../../node/base/text/numbers/testdata/cases.json'
import { readNumber, readQuantity, typedNumber } from './numbers'

const area = { type: 'decimal', unit: 'ha' } as const
const money = { type: 'money' } as const

it.each(cases)('reads $text as the node does', ({ text, whole, decimal }) => {
  const complaint = decimal === 'ambiguous' ? 'ambiguousNumber' : decimal === 'places' ? 'tooManyPlaces' : 'badDecimal'
  expect(readNumber({ type: 'integer' }, text)).toBe(whole ?? 'badInteger')
  expect(readNumber(money, text)).toBe(whole ?? 'badMoney')
  expect(readNumber(area, text)).toBe(typeof decimal === 'number' ? decimal : complaint)
  if (typeof decimal === 'number') expect(readNumber(area, typedNumber(area, decimal))).toBe(decimal)
})

it('limits the sign and the places of a quantity', () => {
  expect(['2,5', '2,55', '-2', ''].map((typed) => readQuantity(typed, 1))).toEqual([2.5, null, null, null])
})

it.each([
  [area, '1.5 HA', 1.5],
  [area, '1000000000', 'badDecimal'],
  [money, '1.500.000 đ', 1500000],
])('reads %o %s', (field, typed, want) => {
  expect(readNumber(field, typed)).toBe(want)
  if (typeof want === 'number') expect(readNumber(field, typedNumber(field, want))).toBe(want)
})
