// Reads what he has typed as the office will read it.

/** @import { Answer, Content, Field } from './store.js' */
/** @typedef {{problem: string, offers?: string[]}} Problem What he has to correct, and what he may have meant. */

const numberForms = [
  /^([+-]?[1-9]\d{0,2}(?:\.\d{3})+)(?:,(\d+))?$/,
  /^([+-]?[1-9]\d{0,2}(?:,\d{3})+)(?:\.(\d+))?$/,
  /^([+-]?[1-9]\d{0,2}(?: \d{3})+)(?:[.,](\d+))?$/,
  /^([+-]?\d+)(?:[.,](\d+))?$/,
]
/** Its separator may part thousands or decimals. */
const twofold = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/

const plain = (/** @type {string} */ text) =>
  text
    .normalize('NFKC')
    .replace(/[\s'’]/g, ' ')
    .replace('−', '-')
    .trim()
    .toLowerCase()

/** It passes the table of cases of node/base/text/numbers. @param {string} typed @param {boolean} isWhole */
export function readNumber(typed, isWhole) {
  const text = plain(typed)
  if (!isWhole && twofold.test(text)) return /\.|0$/.test(text) ? 'ambiguous' : Number(text.replace(',', '.'))
  const [, digits, fraction = ''] = numberForms.map((form) => form.exec(text)).find(Boolean) || []
  if (!digits || (isWhole && !/^0{0,2}$/.test(fraction))) return null
  if (fraction.replace(/0+$/, '').length > 4) return 'places'
  const number = Number(`${digits.replace(/[., ]/g, '')}.${fraction}`) + 0 // Adding 0 drops the sign of -0.
  return Math.abs(number) <= (isWhole ? 1e12 : 1e9 - 1) ? number : null
}

/** @type {Record<string, number>} */
const multiples = { k: 1e3, nghìn: 1e3, ngàn: 1e3, tr: 1e6, triệu: 1e6, tỷ: 1e9, tỉ: 1e9 }

/** The office would ask about 1.125, and reads 1.1250. @param {number} number */
const clearly = (number) => (twofold.test(String(number)) ? number.toFixed(4) : String(number))

/** @param {Field} field @param {string} typed @param {boolean} mayCount @returns {{value: string} | Problem} */
function readQuantity({ type, max, unit = '' }, typed, mayCount) {
  const [all, ending, isMoney] = [plain(typed), plain(unit), unit === 'đồng']
  const bare = all.endsWith(ending) ? all.slice(0, all.length - ending.length).trim() : all
  const text = isMoney ? bare.replace(/ *(đ|₫|dong|vn[dđ])$/, '') : bare
  const number = readNumber(text, type === 'count')
  if (number === 'ambiguous' || (mayCount && type === 'number' && twofold.test(text))) {
    const meant = [
      text.replace(/[.,]/, ''),
      (mayCount ? clearly : String)(Number(text.replace(',', '.'))).replace('.', ','),
    ]
    return { problem: 'Số nào đúng?', offers: meant }
  }
  if (number === 'places') return { problem: 'Chỉ ghi đến 4 chữ số sau dấu phẩy.' }
  if (number === null && isMoney) {
    const [, digits = '', word = ''] = /^([\d.,]+) *(\D+)$/.exec(text) || []
    const amount = Math.round(Number(readNumber(digits, false)) * (multiples[word] || 0))
    return { problem: 'Hãy ghi đủ số đồng.', offers: amount ? [String(amount).replace(/\B(?=(\d{3})+$)/g, '.')] : [] }
  }
  if (number === null || number < 0)
    return { problem: type === 'count' ? 'Hãy ghi một số nguyên, ví dụ 2.' : 'Hãy chỉ ghi số, ví dụ 0,5.' }
  if (max && number > max)
    return { problem: unit === 'ha' ? 'Hãy ghi theo ha: 3.600 m² là 0,36 ha.' : `Nhiều nhất là ${max}.` }
  return { value: clearly(number) }
}

/**
 * Returns a field's value as it travels, or what he has to correct.
 * @param {Field} field
 * @param {string} typed
 * @param {boolean} mayCount A question of the commune doesn't say if it counts or measures, so 1,125 may be 1125.
 * @returns {{value: string} | Problem}
 */
export function readValue(field, typed, mayCount = false) {
  const { type, required, max, casualty } = field
  const text = (type === 'text' ? typed.replace(/\s*\n\s*/g, ' ') : typed).normalize().trim()
  if (text === '' && !required) return { value: '' }
  if (text === '')
    return casualty ? { problem: 'Không có thì ghi 0.', offers: ['0'] } : { problem: 'Hãy điền mục này.' }
  if (type === 'count' || type === 'number') return readQuantity(field, text, mayCount)
  const excess = max ? Array.from(text).length - max : 0
  return excess > 0 ? { problem: `Dài quá ${excess} ký tự. Hãy viết ngắn lại.` } : { value: text }
}

/** Returns the answers that are given, the problems by field, and why he must telephone. @param {Content} content */
export function readAnswers({ definition, typed }) {
  /** @type {Answer[]} */
  const answers = []
  /** @type {Map<string, Problem>} */
  const problems = new Map()
  const alarms = definition.id === 'danger' ? ['báo nguy hiểm'] : []
  // One who was missing may now be among the dead, so no count is true without the others.
  const isCounting = definition.fields.some(({ name, casualty }) => casualty && (typed[name] || '').trim())
  for (const field of definition.fields) {
    const asked = field.casualty && isCounting ? { ...field, required: true } : field
    const read = readValue(asked, typed[field.name] || '', Boolean(definition.hamlet))
    if ('problem' in read) problems.set(field.name, read)
    else if (read.value !== '') {
      answers.push({ name: field.name, label: field.label, value: read.value })
      if (field.casualty && Number(read.value) > 0) alarms.push(`${read.value} ${field.casualty}`)
    }
  }
  return { answers, problems, alarm: alarms.join(', ') }
}

/** Returns what a choice or a flag offers. @param {Field} field */
export const choicesOf = ({ type, choices = [] }) =>
  type === 'flag'
    ? [
        { code: 'true', label: 'Có' },
        { code: 'false', label: 'Không' },
      ]
    : choices
