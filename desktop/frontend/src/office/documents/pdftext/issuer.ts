// Turns the capitals at a document's top left into the issuer's name, as a clerk writes it in the register.
import { folded } from '../../../base/format/fold'
import { capital } from '../../../base/format/text'

/** The words with which a body's name begins. Any other line continues the one above it. */
const bodies = `ubnd, hdnd, uy ban, so, phong, ban, bcd, van phong, (tong |chi )?cuc, vu, vien, trung tam, truong, tram,
  doan, hoi, to, cong (an|ty), benh vien, thanh tra, bo chi huy, dang (uy|doan), chi bo,
  (tinh|thanh|huyen|quan|thi) uy(?= \\S)`.split(/,\s+/)
const body = new RegExp(`^(${bodies.join('|')}) `)

/** What stands before a place's name: a Party committee, a unit of administration, or the hamlet of a Party cell. */
const units = [
  '(?:tỉnh|thành|huyện|quận|thị) (?:ủy|uỷ)',
  '(?:tỉnh|huyện|quận)(?! ủy| uỷ)|thành phố|thị xã|thị trấn|xã(?! hội)|phường|đặc khu',
  '(?<=bộ )(?:thôn|xóm|bản|ấp|buôn|làng|khu phố|tổ dân phố)',
]
const unit = new RegExp(`(?<=^| )(${units.join('|')}) (.+)$`, 'i')
const properNames = `Đảng, Tỉnh ủy, Tỉnh uỷ, Thành ủy, Thành uỷ, Trung ương, Mặt trận Tổ quốc, Việt Nam,
  Hồ Chí Minh`.split(/,\s+/)
const abbreviation = /(?<![\p{L}])([b-df-hj-np-tv-xđ]{2,}|ub\p{L}+|pvhcc)(?![\p{L}])/gu

/** The name is spelled as in the document's own sentences, if it is there. */
function spelled(capitals: string, text: string): string {
  const name = capitals
    .toLowerCase()
    .replace(/^\Sy ban nh.n d.n|^uỷ ban nhân dân/, 'ubnd')
    .replace(/^ubnd t.nh/, 'ubnd tỉnh')
  const quoted = new RegExp(folded(name).replace(/[^a-z\d ]/g, '.'), 'g')
  const written = [...folded(text).matchAll(quoted)]
    .map(({ index }) => text.slice(index, index + name.length))
    .find((match) => /\p{Ll}/u.test(match) && folded(match) === folded(name))
  const datedAt = /(\p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}+)+), ngày/u.exec(text)?.slice(1) ?? []
  const guessed = [...properNames, ...datedAt]
    .reduce((spelling, proper) => spelling.replaceAll(proper.toLowerCase(), proper), name)
    .replace(unit, (_, kind: string, place: string) => `${kind} ${place.split(' ').map(capital).join(' ')}`)
    .replace(/(?<=^(bộ|sở|phòng|cục|ban|ủy ban|uỷ ban) )./, capital)
    .replace(abbreviation, (letters) => letters.toUpperCase())
    .replace(/\S*\d\S*/g, (symbol) => symbol.toUpperCase())
  return capital(written ?? guessed)
}

/** The issuer comes first, and then the body above it: "Sở Nội vụ, UBND tỉnh Sơn Mây". */
export function issuerOf(lines: { text: string }[], text: string): string {
  const names: string[] = []
  for (const line of lines) {
    const words = line.text.replace(/^\P{L}+(?=\p{L}{2,}(?: |,|$))(?<!\/)|[^\p{L}\d)]+$/gu, '')
    names.push(body.test(`${folded(words)} `) ? words : `${names.pop() ?? ''} ${words}`.trim())
  }
  const running = text.replaceAll('\n', ' ')
  return names
    .map((name) => spelled(name, running))
    .toReversed()
    .join(', ')
}
