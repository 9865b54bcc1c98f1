// Numbers as people type them. The node reads typed texts by the same rules (node/schema/decimal.go).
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
  const n = Number(parts.join('.'))
  return Math.abs(n) < 1e9 ? n : 'badDecimal'
}

function readMoney(text: string): number | NumberComplaint {
  const parts = split(text.replace(/\s*(đ|₫|đồng|vn[dđ])$/, ''))
  return parts !== null && /^0{0,2}$/.test(parts[1]) && Math.abs(Number(parts[0])) <= 1e12
    ? Number(parts[0])
    : 'badMoney'
}

/** Reads the text of a numeric field, which may end in the field's unit. */
export function readNumber(field: Pick<Field, 'type' | 'unit'>, typed: string): number | NumberComplaint {
  const [whole, unit] = [typed.trim().toLowerCase(), (field.unit ?? '').toLowerCase()]
  const text = whole.endsWith(unit) ? whole.slice(0, whole.length - unit.length).trim() : whole
  if (field.type === 'decimal') return readDecimal(text)
  if (field.type === 'money') return readMoney(text)
  return /^[-+]?\d+$/.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : 'badInteger'
}

/** The text of a number in its input, which `readNumber` reads back unchanged. */
export function typedNumber({ type }: Pick<Field, 'type'>, n: number): string {
  return type === 'money' ? String(n).replace(/\B(?=(\d{3})+$)/g, '.') : String(n).replace('.', ',')
}
