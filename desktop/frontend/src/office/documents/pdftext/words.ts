// Words with their places on a page, and the lines that they form. Places are in points from the top left corner.

export type Box = { left: number; right: number; top: number; bottom: number }

/** `bottom` is the baseline. A `stamped` word was added over the page, as a signature field's appearance is. */
export type Word = Box & { text: string; stamped?: boolean; joined?: boolean }

export type Line = Box & { text: string; words: Word[] }

export const heightOf = (box: Box) => box.bottom - box.top

export const middleOf = (box: Box) => (box.left + box.right) / 2

export const boxAround = (boxes: Box[]): Box => ({
  left: Math.min(...boxes.map(({ left }) => left)),
  right: Math.max(...boxes.map(({ right }) => right)),
  top: Math.min(...boxes.map(({ top }) => top)),
  bottom: Math.max(...boxes.map(({ bottom }) => bottom)),
})

/** Tesseract has the Icelandic Ð for Đ, many PDFs from Word have Ƣ for Ư, and dashes come in many lengths. */
export const tidy = (text: string) =>
  text
    .normalize('NFC')
    .replaceAll('Ð', 'Đ')
    .replaceAll('Ƣ', 'Ư')
    .replaceAll('ƣ', 'ư')
    .replace(/[‐-―−]/g, '-')
    .replace(/[\p{C}\s]+/gu, ' ')
    .trim()

const textOf = (words: Word[]) => tidy(words.map(({ text, joined }) => (joined ? text : ` ${text}`)).join(''))

export const lineOf = (words: Word[]): Line => ({ ...boxAround(words), words, text: textOf(words) })

/** Groups what stands at one height, give or take `slack` of its size. Rows run from the top, and from the left. */
export function rowsOf(words: Word[], slack: number): Word[][] {
  const rows: { first: Word; all: Word[] }[] = []
  for (const word of words.toSorted((a, b) => a.bottom - b.bottom)) {
    const row = rows.at(-1)
    if (row && word.bottom - row.first.bottom <= slack * heightOf(word)) row.all.push(word)
    else rows.push({ first: word, all: [word] })
  }
  return rows.map(({ all }) => all.toSorted((a, b) => middleOf(a) - middleOf(b)))
}

const overlap = (a: Box, b: Box) => Math.min(a.right, b.right) - Math.max(a.left, b.left)

/** Puts each stamp into the nearest line. Digits that it covers are dropped, so a corrected month is read once. */
export function linesOf(words: Word[]): Line[] {
  const printed = words.filter(({ stamped }) => !stamped)
  let lines = rowsOf(printed, 0.45).map(lineOf)
  for (const stamp of words.filter(({ stamped }) => stamped)) {
    const distance = (line: Line) => Math.abs(line.bottom - stamp.bottom)
    const near = lines.filter((line) => distance(line) < heightOf(line) && overlap(line, stamp) > -3 * heightOf(line))
    const [nearest] = near.toSorted((a, b) => distance(a) - distance(b))
    lines = lines.map((line) => (line === nearest ? withStamp(line, stamp) : line))
  }
  return lines
}

function withStamp(line: Line, stamp: Word): Line {
  const covered = (word: Word) => /^\d+$/.test(word.text) && overlap(word, stamp) > heightOf(stamp) / 10
  const words = [...line.words.filter((word) => !covered(word)), stamp].toSorted((a, b) => middleOf(a) - middleOf(b))
  return { ...line, words, text: textOf(words) }
}

/** The words that the characters `from` to `to` of a line's text belong to. */
export function wordsIn({ words }: Line, from: number, to: number): Word[] {
  const endOf = (count: number) => textOf(words.slice(0, count)).length
  return words.filter((word, i) => endOf(i + 1) > from && endOf(i + 1) - tidy(word.text).length < to)
}

const usual = (numbers: number[], share: number) =>
  numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length * share)] ?? 0

/**
 * Turns OCR's words, which come in reading order, into points. Their boxes fit the ink, and so vary with accents and
 * descenders. Here they get the page's usual height, and neighbours get one baseline.
 */
export function levelled(scanned: Word[], width: number, height: number): Word[] {
  const size = usual(scanned.map(heightOf), 0.6) * height
  const runs: Word[][] = []
  scanned.forEach((word, i) => {
    const gap = (word.left - (scanned[i - 1]?.right ?? Infinity)) * width
    if (Math.abs(gap) < size) runs.at(-1)?.push(word)
    else runs.push([word])
  })
  return runs.flatMap((run) => {
    const bottoms = run.map((word) => word.bottom * height)
    const bottom = usual(bottoms, 0.3)
    return run.map(({ text, left, right }) => ({
      text,
      left: left * width,
      right: right * width,
      top: bottom - size,
      bottom,
    }))
  })
}

export const isCapitals = (text: string) => /\p{Lu}/u.test(text) && !/\p{Ll}{2}/u.test(text)

/** Leaves out what stands further right on the same line, such as the addressee. */
export function beforeGap(words: Word[]): Word[] {
  const end = words.findIndex((word, i) => word.left - (words[i - 1] ?? word).right > 2.5 * heightOf(word))
  return end < 0 ? words : words.slice(0, end)
}
