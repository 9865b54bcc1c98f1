// Reads a document's head, as Decree 30/2020 lays it out: issuer and number on the left, motto and date on the right,
// and the kind and subject below. The Party's documents have its name in the motto's place, and numbers like 47-KH/ĐU.
// An empty value is better than a wrong one.
import { folded } from '../../../base/format/fold'
import { issuerOf } from './issuer'
import { titleIn } from './title'
import {
  beforeGap,
  boxAround,
  heightOf,
  isCapitals,
  lineOf,
  linesOf,
  middleOf,
  wordsIn,
  type Box,
  type Line,
  type Word,
} from './words'

export type Found = {
  /** It is empty where the place is known, but the clerk has to read it herself. */
  value: string
  /** A kind that follows from the number's symbol has no place of its own. */
  box?: Box
  /** What follows a number's serial, such as "/QĐ-UBND". It is known even where the serial isn't. */
  symbol?: string
}

export type Head = Partial<Record<'number' | 'date' | 'issuer' | 'kind' | 'subject', Found | undefined>>

/** The code of the pack's list of kinds, for which an office can set a term. */
const frontRecommendation = 'Kiến nghị của Mặt trận'

const motto = /cong ?hoa ?xa ?hoi|xa hoi chu nghia|dang cong san viet nam/d
/** The surest comes first, because an issuer's name may quote a number too. */
const numberLines = [/^\P{L}*S\S{0,2} ?:/u, /^\P{L}*S[ốôoỐ6] ?([;.\d/-]|$)/u, /^.{0,14}\/ ?\p{Lu}/u]
const dateLine = /ngay[ .…]*(\d{1,2})?[ .…]*thang[ .…]*(\d{1,2})?[ .…]*nam ?(20\d ?\d)(?!\d)/d
const anyDateLine = /ngay.{0,12}thang|thang.{0,12}nam ?2/

const hasLetters = ({ text }: Line) => /[\p{L}\d]/u.test(text)
const foundIn = (lines: Line[], value: string): Found => ({ value, box: boxAround(lines) })

/** Returns the words of the national motto, or of the Party's name, with which the right column begins. */
export function mottoIn(words: Word[]): Box | undefined {
  for (const line of linesOf(words).slice(0, 12)) {
    const match = motto.exec(folded(line.text))
    if (match === null) continue
    const from = match.index - (match[0].startsWith('xa') ? 'cong hoa '.length : 0)
    return boxAround(wordsIn(line, from, line.text.length))
  }
  return undefined
}

/** On a scan, the digits of number and day may be handwritten, so only stamped ones are taken. */
export function readHead(words: Word[], text: string, scanned: boolean): Head {
  const top = mottoIn(words)
  if (top === undefined) return {}
  const size = heightOf(top)
  const below = words.filter(({ bottom }) => bottom > top.top - size / 2)
  const column = (wanted: (word: Word) => boolean) => linesOf(below.filter(wanted)).filter(hasLetters)
  const inHead = (line: Line) => line.top < top.bottom + 9 * size
  const place = placeBefore(column(() => true).filter(inHead), top)
  const isLeft = (word: Word) => middleOf(word) < top.left && !place.includes(word)
  const left = column(isLeft).filter(inHead)
  const right = column((word) => !isLeft(word)).slice(0, 5)
  const [numbered] = numberLines.flatMap((pattern) => left.filter(({ text }) => pattern.test(text)))
  const dated = right.filter(inHead).find((line) => anyDateLine.test(folded(line.text)))
  const named = left.filter((line) => line.bottom < (numbered ?? dated ?? top).bottom - size / 2)
  const issuer = named.filter(({ text }) => isName(text) || (!scanned && /^\d+(\/\p{Lu}+)?$/u.test(text)))
  const rest = column((word) => word.bottom > ((isLeft(word) ? numbered : dated) ?? dated ?? top).bottom + size / 2)
  const number = numbered && numberIn(numbered, scanned)
  const head: Head = {
    number,
    date: dated && dateIn(dated, scanned),
    issuer: issuer.length === 0 ? undefined : foundIn(issuer, issuerOf(issuer, text)),
    ...titleIn(rest, top, numbered ?? issuer.at(-1), number?.symbol ?? ''),
  }
  const recommends = /kien nghi/.test(folded(`${head.kind?.value ?? ''} ${head.subject?.value ?? ''}`))
  if (head.kind && recommends && /mat tran|mttq/.test(folded(head.issuer?.value ?? '')))
    head.kind.value = frontRecommendation
  return head
}

/** Returns the words with which the date's line begins further left than the motto. The Party's name is short. */
function placeBefore(lines: Line[], top: Box): Word[] {
  const words = lines.find((line) => anyDateLine.test(folded(line.text)))?.words ?? []
  const end = words.findIndex((word) => middleOf(word) >= top.left)
  const start = words.findLastIndex(
    (word, i) => i <= end && word.left - (words[i - 1]?.right ?? -Infinity) > heightOf(word),
  )
  const place = words.slice(Math.max(start, 0), Math.max(end, 0))
  return place.some(({ text }) => /[\d/]|\p{Lu}{2}/u.test(text)) ? [] : place
}

/** A name may have a number, as "BAN CHỈ ĐẠO 389/ĐP" has. A line that is only a number, or OCR's noise, is none. */
function isName(text: string): boolean {
  if (!isCapitals(text) || !/\p{L}{2}/u.test(text)) return false
  return !/\/|\d\p{L}/u.test(text) || /^(?!S[ỐÔO] )(\p{Lu}{2,},? \p{Lu}{2}|BCĐ )/u.test(text)
}

/** A symbol goes on after a space, as in "47/BCĐ 712-VP", unless an ordinary word follows. */
const symbolPattern =
  /(?:\/\d{4})?[/-]\p{Lu}[\p{L}\d&./-]*(?: (?!\p{Lu}\p{Ll}+(?![\p{L}\d/-])|V\/v)[\p{Lu}\d][\p{L}\d&./-]*)*/u

function numberIn(line: Line, scanned: boolean): Found {
  const slash = Math.max(
    line.words.findIndex(({ text }) => text.includes('/')),
    0,
  )
  const rest = lineOf([...line.words.slice(0, slash), ...beforeGap(line.words.slice(slash))])
    .text.replace(/^\P{L}*S[^\s\d:/-]{0,2}[\s:;.]*/iu, '')
    .replace(/[.…_]{2,}|…/g, ' ')
    .replace(/ ?([/-]) ?/g, '$1')
  const match = symbolPattern.exec(rest)
  const symbol = match?.[0].replace(/[./-]+$/, '') ?? ''
  const serial = rest.slice(0, match?.index ?? 0).trim()
  const isSure = /^\d{1,6}[a-z]?$/.test(serial) && (!scanned || line.words.some(({ stamped }) => stamped))
  return { ...foundIn([line], isSure ? serial + symbol : ''), symbol }
}

function dateIn(line: Line, scanned: boolean): Found {
  const match = dateLine.exec(folded(line.text))
  const [from = 0, to = 0] = match?.indices?.[1] ?? []
  if (match === null || (scanned && !wordsIn(line, from, to).some(({ stamped }) => stamped))) return foundIn([line], '')
  const [, day = '', month = '', year = ''] = match
  const date = `${year.replace(' ', '')}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`
  const exists = !Number.isNaN(Date.parse(date)) && new Date(date).toISOString().startsWith(date)
  return { value: exists ? date : '', box: boxAround(wordsIn(line, match.index, match.index + match[0].length)) }
}
