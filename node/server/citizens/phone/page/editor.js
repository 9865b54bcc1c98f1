// The screen on which he writes one form. Every change is stored at once.
import { choicesOf, readAnswers, readValue } from './answers.js'
import { dayInWords } from './days.js'
import { button, h, handler, header, warn, withAttribute } from './dom.js'
import { photoPart } from './photos.js'

/** @import { Problem } from './answers.js' */
/** @import { daysBy } from './days.js' */
/** @import { Child } from './dom.js' */
/** @import { Draft, Field } from './store.js' */

/** The province takes a little more. */
const mostAnswerBytes = 14000

/** @param {Field} field @param {string} value @param {(value: string) => void} set */
function control(field, value, set) {
  const [{ name, label, type, unit, max = 0 }, choices] = [field, choicesOf(field)]
  const title = unit && !label.toLowerCase().split(' ').includes(unit) ? `${label} (${unit})` : label
  const row = (/** @type {string} */ text, /** @type {HTMLElement} */ input) =>
    h('label', { className: 'row' }, h('span', {}, text), input)
  // A name with a dot is one of several that he may tick.
  if (type === 'flag' && name.includes('.')) {
    const box = h('input', { type: 'checkbox', name, checked: value === 'true' })
    box.onchange = () => set(box.checked ? 'true' : '')
    return row(title, box)
  }
  if (type === 'choice' && name === 'NguyHiem') {
    const rows = choices.map(({ code, label }) =>
      row(label, h('input', { type: 'radio', name, checked: code === value, onchange: () => set(code) })),
    )
    return h('fieldset', {}, h('legend', {}, title), ...rows)
  }
  const options = [{ code: '', label: '' }, ...choices].map(({ code, label }) => h('option', { value: code }, label))
  const input =
    type === 'choice' || type === 'flag'
      ? h('select', {}, ...options)
      : type === 'long' || (type === 'text' && max > 200)
        ? h('textarea', { rows: type === 'long' ? 3 : 2 })
        : h('input', { type: type === 'date' ? 'date' : 'text', autocomplete: 'off' })
  Object.assign(input, { name, id: `field-${name}`, value })
  input.oninput = () => set(input.value)
  if (type === 'count' || type === 'number') input.inputMode = type === 'count' ? 'numeric' : 'decimal'
  if (type !== 'count' || unit === 'đồng') {
    const withUnit = () =>
      h('span', { className: 'unit' }, withAttribute(input, 'aria-label', title), h('small', {}, unit))
    return h('label', { className: 'ask' }, label, title === label ? input : withUnit())
  }
  const step = (/** @type {string} */ sign, /** @type {number} */ by) => {
    const press = () => set((input.value = String(Math.max(0, (Number(input.value.replace(/\./g, '')) || 0) + by))))
    return withAttribute(button(sign, press), 'aria-label', `${by > 0 ? 'Thêm' : 'Bớt'}: ${label}`)
  }
  return h(
    'div',
    { className: 'row count' },
    h('label', { htmlFor: input.id }, title),
    step('−', -1),
    input,
    step('+', 1),
  )
}

/**
 * One question, with what is wrong in it.
 * @param {Field} field
 * @param {Record<string, string>} typed
 * @param {() => void} changed
 */
function question(field, typed, changed) {
  const fault = h('p', { className: 'bad' })
  // A date field follows the phone's language, and may put the month first.
  const inWords = h('p', {}, field.type === 'date' ? dayInWords(typed[field.name] || '') : '')
  const set = (/** @type {string} */ value) => {
    typed[field.name] = value
    if (field.type === 'date') inWords.textContent = dayInWords(value)
    const read = value.trim() && (field.type === 'text' || field.type === 'long') && readValue(field, value)
    say(read && 'problem' in read ? read : undefined)
    changed()
  }
  const asked = control(field, typed[field.name] || '', set)
  const element = h('div', {}, asked, ...(field.type === 'date' ? [inWords] : []), fault)
  /** A button that fills in an answer. @param {string} text @param {string} value */
  const offer = (text, value) =>
    button(text, () => {
      Object.assign(asked.querySelector('[name]') || {}, { value })
      set(value)
    })
  const say = (/** @type {Problem | undefined} */ wrong) => {
    fault.textContent = wrong ? wrong.problem : ''
    const offers = ((wrong && wrong.offers) || []).map((value) => offer(`${value} ${field.unit || ''}`.trim(), value))
    if (offers.length > 0) fault.append(h('span', { className: 'offers' }, ...offers))
  }
  return { field, element, offer, say }
}

/**
 * @param {Draft} draft
 * @param {{kept: () => void, saved: (alarm: string) => unknown}} on
 * @param {() => number} now
 * @param {ReturnType<typeof daysBy>} days
 * @param {Child[]} [asking] What the commune has written, if this is the answer to a request.
 */
export function editor(draft, on, now, days, asking) {
  const { definition, typed } = draft.content
  let isClosing = false
  const keep = async () => {
    if (isClosing) return
    await draft.write()
    on.kept()
  }
  const parts = definition.fields.map((field) => question(field, typed, handler(keep)))
  const when = parts.find(({ field }) => field.name === 'Ngay')
  if (when) {
    Object.assign(when.element.querySelector('input') || {}, { min: days.min, max: days.max })
    when.element.append(h('p', { className: 'offers' }, ...days.offers.map(({ text, day }) => when.offer(text, day))))
  }
  const folded = Array.from(new Set(parts.map(({ field }) => field.group || '').filter(Boolean)), (group) => {
    const own = parts.filter(({ field }) => field.group === group)
    const open = own.some(({ field }) => typed[field.name])
    const summary = h('summary', { className: 'row' }, h('span', {}, group), '›')
    return h('details', { open }, summary, ...own.map(({ element }) => element))
  })
  const photos = photoPart(draft, keep)

  /** A second tap does nothing, unless the first has failed. @param {() => Promise<boolean>} close */
  const once = (close) => async () => {
    await photos.adding
    if (isClosing) return
    isClosing = true
    let isClosed = false
    try {
      isClosed = await close()
    } finally {
      isClosing = isClosed
    }
  }
  const save = once(async () => {
    const { answers, problems, alarm } = readAnswers(draft.content)
    if (typed.Ngay && (typed.Ngay < days.min || typed.Ngay > days.max))
      problems.set('Ngay', { problem: 'Hãy xem lại năm.' })
    for (const { field, say } of parts) say(problems.get(field.name))
    const wrong = parts.find(({ field }) => problems.has(field.name))
    if (wrong) {
      for (const group of folded) if (group.contains(wrong.element)) group.open = true
      const input = wrong.element.querySelector('[name]')
      if (input instanceof HTMLElement) input.focus()
      wrong.element.scrollIntoView({ block: 'center' })
      return false
    }
    if ((answers.length === 0 && parts.length > 0) || new Blob([JSON.stringify(answers)]).size > mostAnswerBytes) {
      warn(answers.length === 0 ? 'Phiếu còn trống.' : 'Phiếu dài quá. Hãy viết ngắn lại.')
      return false
    }
    await draft.write({ answers, alarm, written_ms: now() })
    warn()
    await on.saved(alarm)
    return true
  })
  const discard = once(async () => {
    if (
      !confirm(draft.content.corrects ? 'Bỏ phần sửa? Xã vẫn giữ phiếu cũ.' : 'Xóa phiếu này? Xã sẽ không nhận được.')
    )
      return false
    warn((await draft.discard()) ? '' : 'Phiếu vừa gửi đi nên không xóa được nữa. Hãy gọi cho xã.')
    history.back()
    return true
  })
  const hasNumbers = definition.fields.some(({ type }) => type === 'number' || type === 'count')
  const { corrects, replaces } = draft.content
  return [
    header(definition.title),
    ...(asking || []),
    ...parts.filter(({ field }) => !field.group).map(({ element }) => element),
    asking ? hasNumbers && h('p', {}, h('small', {}, 'Không có thì ghi 0. Chưa biết thì để trống.')) : photos.element,
    ...folded,
    (!asking || draft.revision > 0 || corrects || replaces) &&
      button(corrects ? 'Bỏ phần sửa' : 'Xóa phiếu', discard, 'quiet bad'),
    h('footer', {}, button(!asking ? 'Lưu phiếu' : parts.length > 0 ? 'Gửi xã' : 'Tôi đã đọc', save, 'go')),
  ]
}
