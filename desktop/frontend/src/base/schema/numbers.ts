// Numbers as people type them. The node's reader is node/base/text/numbers, and both pass its table of cases.
import type { Field } from '../api/types'

export type NumberComplaint = 'badInteger' | 'badDecimal' | 'ambiguousNumber' | 'tooManyPlaces' | 'badMoney'

export const isNumber = ({ type }: Pick<Field, 'type'>) => type === 'integer' || type === 'decimal' || type === 'money'

/** What stands after a field's numbers, or "". */
export const unitOf = ({ type, unit }: Field) => (type === 'money' ? 'đ' : (unit ?? ''))

const forms = [
  /^([+-]?[1-9]\d{0,2}(?:\.\d{3})+)(?:,(\d+))?$/,
  /^([+-]?[1-9]\d{0,2}(?:,\d{3})+)(?:\.(\d+))?$/,
  /^([+-]?[1-9]\d{0,2}(?: \d{3})+)(?:[.,](\d+))?$/,
  /^([+-]?\d+)(?:[.,](\d+))?$/,
]

/** The whole part and the fraction. One separator before three digits is taken to group thousands. */
function split(text: string): [string, string] | null {
  const match = forms.map((form) => form.exec(text)).find((found) => found !== null)
  return match === undefined ? null : [(match[1] ?? '').replace(/[., ]/g, ''), match[2] ?? '']
}

function readDecimal(text: string): number | NumberComplaint {
  const oneSeparator = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/.test(text)
  if (oneSeparator && (text.includes('.') || text.endsWith('0'))) return 'ambiguousNumber'
  const parts = oneSeparator ? text.split(',') : split(text)
  if (parts === null) return 'badDecimal'
  if ((parts[1] ?? '').replace(/0+$/, '').length > 4) return 'tooManyPlaces'
  // At most 13 digits, which a JSON number carries unchanged.
  const n = Number(parts.join('.')) + 0 // Adding 0 drops the sign of -0.
  return Math.abs(n) < 1e9 ? n : 'badDecimal'
}

function readWhole(text: string, max: number): number | null {
  const parts = split(text)
  return parts !== null && /^0{0,2}$/.test(parts[1]) && Math.abs(Number(parts[0])) <= max ? Number(parts[0]) + 0 : null
}

/** Makes wide digits, and typographic spaces and signs, plain. */
const plain = (text: string) =>
  text
    .replace(/[！-～]/g, (wide) => wide.normalize('NFKC'))
    .replace(/[\p{Zs}'’]/gu, ' ')
    .replace('−', '-')
    .trim()
    .toLowerCase()

/** Reads the text of a numeric field, which may end in the field's unit. */
export function readNumber(field: Pick<Field, 'type' | 'unit'>, typed: string): number | NumberComplaint {
  const [whole, unit] = [plain(typed), plain(field.unit ?? '')]
  const text = whole.endsWith(unit) ? whole.slice(0, whole.length - unit.length).trim() : whole
  if (field.type === 'decimal') return readDecimal(text)
  if (field.type === 'money') return readWhole(text.replace(/ *(đ|₫|đồng|dong|vn[dđ])$/, ''), 1e12) ?? 'badMoney'
  return readWhole(text, Number.MAX_SAFE_INTEGER) ?? 'badInteger'
}

/** The text of a number in its input, which `readNumber` reads back unchanged. */
export function typedNumber({ type }: Pick<Field, 'type'>, n: number): string {
  return type === 'money' ? String(n).replace(/\B(?=(\d{3})+$)/g, '.') : String(n).replace('.', ',')
}

/** Reads a number that isn't negative and has at most so many decimal places. Null for anything else. */
export function readQuantity(typed: string, places: number): number | null {
  const n = readNumber({ type: places === 0 ? 'money' : 'decimal' }, typed)
  return typeof n === 'number' && n >= 0 && Number(n.toFixed(places)) === n ? n : null
}
