import { expect, it } from 'vitest'
import { inWords } from './inWords'

it.each([
  [0, 'không'],
  [10_000_000, 'mười triệu'],
  [21_005_000, 'hai mươi mốt triệu không trăm linh năm nghìn'],
  [1_000_315_000, 'một tỷ ba trăm mười lăm nghìn'],
  [1_200_000_000_000, 'một nghìn hai trăm tỷ'],
])('spells the sum %i', (n, words) => expect(inWords(n)).toBe(words))
