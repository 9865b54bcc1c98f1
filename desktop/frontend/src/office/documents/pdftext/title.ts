// Reads a document's kind and subject from the lines below its number and date.
import { folded } from '../../../base/format/fold'
import { beforeGap, boxAround, heightOf, isCapitals, lineOf, middleOf, type Box, type Line } from './words'

type Placed = { value: string; box: Box }
type Title = { kind?: { value: string; box?: Box } | undefined; subject?: Placed | undefined }

const kinds = `Báo cáo, Biên bản, Chỉ thị, Chương trình, Công điện, Đề án, Giấy mời, Giấy giới thiệu, Giấy phép,
  Giấy chứng nhận, Giấy ủy quyền, Giấy triệu tập, Hợp đồng, Hướng dẫn, Kế hoạch, Kết luận, Kiến nghị, Nghị định,
  Nghị quyết, Phiếu báo, Phiếu chuyển, Phiếu gửi, Phương án, Quy chế, Quy định, Quyết định, Thông báo, Thông cáo,
  Thông tri, Thông tư, Tờ trình`.split(/,\s+/)

const letter = 'Công văn'

/** CT, KL, PC and TT are left out, because each stands for several kinds and offices. */
const kindsBySymbol: Record<string, string | undefined> = {
  BB: 'Biên bản',
  BC: 'Báo cáo',
  CTr: 'Chương trình',
  CV: letter,
  GM: 'Giấy mời',
  HD: 'Hướng dẫn',
  KH: 'Kế hoạch',
  NĐ: 'Nghị định',
  NQ: 'Nghị quyết',
  QĐ: 'Quyết định',
  QĐi: 'Quy định',
  TB: 'Thông báo',
  TTr: 'Tờ trình',
}

const bodyLine = /^\W*(kinh (gui|moi|trinh)|can cu)/
const regarding = /^\W*(v ?[/\\.il]? ?v\b|ve viec)/
const authority = /^(chu tich|uy ban nhan|bo truong|giam doc|ban (thuong vu|chap hanh)|dang uy)/
const author = /(^| )(cua|hoi nghi|ban (thuong vu|chap hanh)) /

const saysAbout = ({ text }: Line) => regarding.test(folded(text)) || /^\W*ve /.test(folded(text))

/**
 * A letter has its subject under its number, which `above` is. Any other kind is named in capitals, with the subject
 * below. Where that name can't be read, only the number's symbol tells the kind.
 */
export function titleIn(lines: Line[], motto: Box, above: Box | undefined, symbol: string): Title {
  const bySymbol = kindsBySymbol[/^(?:\/\d{4})?[/-](\p{L}+)[/-]/u.exec(symbol)?.[1] ?? '']
  const implied = bySymbol === undefined ? undefined : { value: bySymbol }
  const body = lines.findIndex((line) => bodyLine.test(folded(line.text)))
  const first = lines.slice(0, Math.min(4, body < 0 ? 4 : body))
  for (const [i, line] of first.entries()) {
    const kind = kinds.find((name) => `${folded(line.text).replace(/^\W+/, '')} `.startsWith(`${folded(name)} `))
    if (kind !== undefined && isCapitals(line.text)) {
      const isAlone = line.text.length <= kind.length + 4
      return { kind: { value: kind, box: boxAround([line]) }, subject: subjectIn(lines.slice(isAlone ? i + 1 : i)) }
    }
    const own = lineOf(beforeGap(line.words))
    // The page's middle is about half way from the number's middle to the motto's end.
    const from = above === undefined ? motto.left / 2 : middleOf(above)
    const isUnderNumber = middleOf(own) < from + (motto.right - from) / 4
    const isBare = bySymbol === letter && isUnderNumber && !isCapitals(own.text)
    if (!regarding.test(folded(own.text)) && !isBare && !(i === 0 && saysAbout(own))) continue
    if (!isUnderNumber) return { kind: implied, subject: subjectIn(lines.slice(i)) }
    const column = lines.slice(i).filter(({ left }) => left < motto.left)
    return {
      kind: implied ?? { value: letter, box: boxAround([own]) },
      subject: subjectIn(column.map(({ words }) => lineOf(beforeGap(words)))),
    }
  }
  return { kind: implied }
}

/** Returns the first lines that follow each other closely, and are all in capitals or all not. */
function blockIn(lines: Line[]): Line[] {
  const [first] = lines
  if (first === undefined) return []
  const end = lines.findIndex(
    (line, i) =>
      bodyLine.test(folded(line.text)) ||
      (i > 0 && /^(Thực hiện|Ngày|Theo) /.test(line.text)) ||
      line.bottom - (lines[i - 1] ?? line).bottom > 1.9 * heightOf(first) ||
      (isCapitals(first.text) ? !isCapitals(line.text) : isCapitals(line.text) && authority.test(folded(line.text))),
  )
  return lines.slice(0, end < 0 ? lines.length : end)
}

const textOf = (lines: Line[]) => lines.map(({ text }) => text).join(' ')

/** The Party names the author or the meeting in capitals first. That is left out if the rest can stand alone. */
function subjectIn(lines: Line[]): Placed | undefined {
  let own = blockIn(lines)
  const more = blockIn(lines.slice(own.length))
  const [last, next] = [own.at(-1), more[0]]
  if (last && next && isCapitals(textOf(own)) && next.bottom - last.bottom < 3 * heightOf(last)) {
    if (author.test(folded(textOf(own))) && saysAbout(next)) own = more
    else if (/^\p{Ll}/u.test(next.text) || /^cua (?!.* ve )/.test(folded(textOf(own)))) own = [...own, ...more]
  }
  if (own.length === 0 || own.length > 10) return undefined
  return { value: textOf(own).replace(/[\s._-]+$/, ''), box: boxAround(own) }
}
