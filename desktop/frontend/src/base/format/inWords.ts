// Numbers as Vietnamese papers spell them out.
const digits = ['không', 'một', 'hai', 'ba', 'bốn', 'năm', 'sáu', 'bảy', 'tám', 'chín']
const scales = [
  [1e9, 'tỷ'],
  [1e6, 'triệu'],
  [1e3, 'nghìn'],
] as const

/** A whole number in Vietnamese words. */
export function inWords(n: number): string {
  if (n < 0) return `âm ${inWords(-n)}`
  return n === 0 ? 'không' : spell(n, false).join(' ')
}

/** After a larger group, the hundreds are spoken even if there are none. */
function spell(n: number, follows: boolean): (string | undefined)[] {
  if (n === 0) return []
  for (const [size, name] of scales) {
    if (n >= size) return [...spell(Math.floor(n / size), follows), name, ...spell(n % size, true)]
  }
  const [hundreds, tens, ones] = [Math.floor(n / 100), Math.floor(n / 10) % 10, n % 10]
  const words = follows || hundreds > 0 ? [digits[hundreds], 'trăm'] : []
  if (tens > 1) words.push(digits[tens], 'mươi')
  else if (tens === 1) words.push('mười')
  else if (words.length > 0 && ones > 0) words.push('linh')
  if (ones === 1 && tens > 1) words.push('mốt')
  else if (ones === 4 && tens > 1) words.push('tư')
  else if (ones === 5 && tens > 0) words.push('lăm')
  else if (ones > 0) words.push(digits[ones])
  return words
}
