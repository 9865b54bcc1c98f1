// Reads a document's head, as Decree 30/2020 lays it out: issuer and number on the left, motto and date on the right,
// and the kind and subject below. An empty value is better than a wrong one.
import { folded } from '../../base/format/fold'
import { issuerOf } from './issuer'
import { boxAround, heightOf, lineOf, linesOf, middleOf, wordsIn, type Box, type Line, type Word } from './words'

/** `value` is empty where the place is known, but the clerk has to read it herself. */
export type Found = { value: string; box: Box }

export type Head = Partial<Record<'number' | 'date' | 'issuer' | 'kind' | 'subject', Found | undefined>>

/** The code of the pack's list of kinds, for which an office can set a term. */
const frontRecommendation = 'Kiến nghị của Mặt trận'

const kinds = `Báo cáo, Biên bản, Chỉ thị, Chương trình, Công điện, Đề án, Giấy mời, Giấy giới thiệu, Giấy phép,
  Giấy chứng nhận, Giấy ủy quyền, Giấy triệu tập, Hợp đồng, Hướng dẫn, Kế hoạch, Kết luận, Kiến nghị, Nghị định,
  Nghị quyết, Phiếu báo, Phiếu chuyển, Phiếu gửi, Phương án, Quy chế, Quy định, Quyết định, Thông báo, Thông cáo,
  Thông tư, Tờ trình`.split(/,\s+/)

const motto = /cong ?hoa ?xa ?hoi|xa hoi chu nghia|dang cong san viet nam/d
/** The surest comes first, because an issuer's name may quote a number too. */
const numberLines = [/^\P{L}*S\S{0,2} ?:/u, /^\P{L}*S[ốôoỐ6] ?([;.\d/]|$)/u, /^.{0,14}\/ ?\p{Lu}/u]
const dateLine = /ngay[ .…]*(\d{1,2})?[ .…]*thang[ .…]*(\d{1,2})?[ .…]*nam ?(20\d ?\d)(?!\d)/d
const anyDateLine = /ngay.{0,12}thang|thang.{0,12}nam ?2/
const bodyLine = /^\W*(kinh (gui|moi|trinh)|can cu)/

const isCapitals = (text: string) => /\p{Lu}/u.test(text) && !/\p{Ll}{2}/u.test(text)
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
  const left = column((word) => middleOf(word) < top.left).filter(inHead)
  const right = column((word) => middleOf(word) >= top.left).slice(0, 5)
  const [numbered] = numberLines.flatMap((pattern) => left.filter(({ text }) => pattern.test(text)))
  const dated = right.filter(inHead).find((line) => anyDateLine.test(folded(line.text)))
  const named = left.filter((line) => line.bottom < (numbered ?? dated ?? top).bottom - size / 2)
  const issuer = named.filter(({ text }) => isCapitals(text) && /\p{L}{2}/u.test(text) && !/\/|\d\p{L}/u.test(text))
  const rest = column(
    (word) => word.bottom > ((middleOf(word) < top.left ? numbered : dated) ?? dated ?? top).bottom + size / 2,
  )
  const head: Head = {
    number: numbered && numberIn(numbered, scanned),
    date: dated && dateIn(dated, scanned),
    issuer: issuer.length === 0 ? undefined : foundIn(issuer, issuerOf(issuer, text)),
    ...titleIn(rest, top),
  }
  const recommends = /kien nghi/.test(folded(`${head.kind?.value ?? ''} ${head.subject?.value ?? ''}`))
  if (head.kind && recommends && /mat tran|mttq/.test(folded(head.issuer?.value ?? '')))
    head.kind.value = frontRecommendation
  return head
}

function numberIn(line: Line, scanned: boolean): Found {
  const rest = line.text
    .replace(/^\P{L}*S[^\s\d:]{0,2}[\s:;.]*/iu, '')
    .replace(/[.…_]{2,}|…/g, ' ')
    .replace(/ ?([/-]) ?/g, '$1')
  const number = /^ ?(\d{1,6}[a-z]?(?:\/\d{4})?[/-]\p{Lu}[\p{L}\d&./-]*(?: \p{Lu}[\p{Lu}\d&]*)*)/u.exec(rest)?.[1] ?? ''
  const isSure = !scanned || line.words.some(({ stamped }) => stamped)
  return foundIn([line], isSure ? number.replace(/[./-]+$/, '') : '')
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

/** A letter has its subject under its number. Any other kind is named in capitals, with the subject below. */
function titleIn(lines: Line[], top: Box): Head {
  const body = lines.findIndex((line) => bodyLine.test(folded(line.text)))
  const first = lines.slice(0, Math.min(4, body < 0 ? 4 : body + 1))
  for (const [i, line] of first.entries()) {
    const own = lineOf(beforeGap(line.words))
    const kind = kinds.find((name) => `${folded(line.text).replace(/^\W+/, '')} `.startsWith(`${folded(name)} `))
    if (kind !== undefined && isCapitals(line.text)) {
      const isAlone = line.text.length <= kind.length + 4
      return { kind: foundIn([line], kind), subject: subjectIn(lines.slice(isAlone ? i + 1 : i)) }
    }
    if (own.left < top.left && /^\W*(v ?[/\\.il]? ?v\b|ve viec)/.test(folded(own.text))) {
      const column = lines.slice(i).filter(({ left }) => left < top.left)
      return {
        kind: foundIn([own], 'Công văn'),
        subject: subjectIn(column.map(({ words }) => lineOf(beforeGap(words)))),
      }
    }
  }
  return {}
}

/** Leaves out what stands further right on the same line, such as the addressee. */
function beforeGap(words: Word[]): Word[] {
  const end = words.findIndex((word, i) => word.left - (words[i - 1] ?? word).right > 2.5 * heightOf(word))
  return end < 0 ? words : words.slice(0, end)
}

/** A subject's lines follow each other closely, and are all in capitals or all not. */
function subjectIn(lines: Line[]): Found | undefined {
  const [first] = lines
  if (first === undefined) return undefined
  const isAuthority = (text: string) =>
    isCapitals(text) && /^(chu tich|uy ban nhan|bo truong|giam doc)/.test(folded(text))
  const end = lines.findIndex(
    (line, i) =>
      bodyLine.test(folded(line.text)) ||
      (i > 0 && /^(Thực hiện|Ngày|Theo) /.test(line.text)) ||
      line.bottom - (lines[i - 1] ?? line).bottom > 1.9 * heightOf(first) ||
      (isCapitals(first.text) ? !isCapitals(line.text) : isAuthority(line.text)),
  )
  const own = lines.slice(0, end < 0 ? lines.length : end)
  if (own.length === 0 || own.length > 10) return undefined
  const subject = own.map(({ text }) => text).join(' ')
  return foundIn(own, subject.replace(/[\s._-]+$/, ''))
}
