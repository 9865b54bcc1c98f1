// The screen on which he writes one form. Every change is stored at once.
import { button, h, handler, header, warn, withAttribute } from './dom.js'
import { hex } from './store.js'

/** @import { Answer, Content, Draft, Field, Picture } from './store.js' */

/** The province takes a little more than these. */
const [mostPhotos, mostPhotoBytes, mostAnswerBytes] = [3, 120000, 14000]

/**
 * Returns a field's value as it travels, or what he has to correct.
 * @param {Field} field
 * @param {string} typed
 * @returns {{value: string, problem?: undefined} | {problem: string}}
 */
export function readValue({ type, required, max, unit }, typed) {
  const text = typed.trim()
  if (text === '') return required && type !== 'flag' ? { problem: 'Hãy điền mục này.' } : { value: '' }
  if (type !== 'count' && type !== 'number') return { value: text }
  // Dots part the thousands in Vietnamese, but many keypads have only a dot for decimals.
  if (type === 'number' && /^[1-9]\d{0,2}\.\d{3}$/.test(text))
    return { problem: `Hãy viết ${text.replace('.', '')} hoặc ${text.replace('.', ',')}.` }
  const value = (/^[1-9]\d{0,2}(\.\d{3})+(,\d+)?$/.test(text) ? text.replace(/\./g, '') : text).replace(',', '.')
  if (type === 'count' && !/^\d{1,15}$/.test(value)) return { problem: 'Hãy ghi một số nguyên, ví dụ 2.' }
  if (!/^\d{1,15}(\.\d{1,6})?$/.test(value)) return { problem: 'Hãy chỉ ghi số, ví dụ 0,5.' }
  if (!max || Number(value) <= max) return { value: String(Number(value)) }
  return { problem: unit === 'ha' ? 'Hãy ghi theo ha: 3.600 m² là 0,36 ha.' : `Nhiều nhất là ${max}.` }
}

/** Returns the answers that are given, the problems by field, and why he must telephone. @param {Content} content */
export function readAnswers({ definition, typed }) {
  /** @type {Answer[]} */
  const answers = []
  /** @type {Map<string, string>} */
  const problems = new Map()
  const alarms = definition.id === 'danger' ? ['báo nguy hiểm'] : []
  for (const field of definition.fields) {
    const read = readValue(field, typed[field.name] || '')
    if (read.problem !== undefined) problems.set(field.name, read.problem)
    else if (read.value !== '') {
      answers.push({ name: field.name, label: field.label, value: read.value })
      if (field.casualty && Number(read.value) > 0) alarms.push(`${read.value} ${field.casualty}`)
    }
  }
  return { answers, problems, alarm: alarms.join(', ') }
}

/**
 * Draws a photo again as a small JPEG. Only its pixels are copied, and so not its location.
 * @param {Blob} file
 * @returns {Promise<Picture>}
 */
async function shrink(file) {
  const image = h('img', { src: URL.createObjectURL(file) })
  await new Promise((onload, onerror) => Object.assign(image, { onload, onerror }))
  URL.revokeObjectURL(image.src)
  for (let side = 1024; side > 200; side *= 0.8) {
    const scale = Math.min(1, side / Math.max(image.width, image.height))
    const canvas = h('canvas', { width: Math.ceil(image.width * scale), height: Math.ceil(image.height * scale) })
    const pen = canvas.getContext('2d')
    if (!pen) break
    pen.fillStyle = 'white'
    pen.fillRect(0, 0, canvas.width, canvas.height)
    pen.imageSmoothingQuality = 'high'
    pen.drawImage(image, 0, 0, canvas.width, canvas.height)
    /** @type {Blob | null} */
    const jpeg = await new Promise((resolve) => canvas.toBlob(resolve, 'image/jpeg', 0.6))
    if (!jpeg || jpeg.size > mostPhotoBytes) continue
    const bytes = await new Response(jpeg).arrayBuffer()
    return { sha256: hex(new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))), bytes }
  }
  throw new Error("the photo can't be drawn")
}

/** @param {Field} field @param {string} value @param {(value: string) => void} set */
function control({ name, label, type, unit, max, choices = [] }, value, set) {
  const title = unit && !label.toLowerCase().split(' ').includes(unit) ? `${label} (${unit})` : label
  const row = (/** @type {string} */ text, /** @type {HTMLElement} */ input) =>
    h('label', { className: 'row' }, h('span', {}, text), input)
  if (type === 'flag') {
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
    type === 'choice'
      ? h('select', {}, ...options)
      : type === 'long'
        ? h('textarea', { rows: 3, maxLength: max || 2000 })
        : h('input', {
            type: type === 'date' ? 'date' : 'text',
            maxLength: (type === 'text' && max) || 200,
            autocomplete: 'off',
          })
  Object.assign(input, { name, id: `field-${name}`, value })
  input.oninput = () => set(input.value)
  if (type === 'count' || type === 'number') input.inputMode = type === 'count' ? 'numeric' : 'decimal'
  if (type !== 'count' || unit === 'đồng') return h('label', { className: 'ask' }, title, input)
  const step = (/** @type {string} */ sign, /** @type {number} */ by) => {
    const press = () => set((input.value = String(Math.max(0, (Number(input.value.replace(/\./g, '')) || 0) + by))))
    return withAttribute(button(sign, press), 'aria-label', `${by > 0 ? 'Thêm' : 'Bớt'}: ${label}`)
  }
  withAttribute(input, 'placeholder', '0')
  return h(
    'div',
    { className: 'row count' },
    h('label', { htmlFor: input.id }, title),
    step('−', -1),
    input,
    step('+', 1),
  )
}

/** @param {Draft} draft @param {() => Promise<unknown>} keep */
function photoPart(draft, keep) {
  const element = h('div')
  /** @type {{element: HTMLElement, adding: Promise<unknown>}} */
  const part = { element, adding: Promise.resolve() }
  const add = async (/** @type {File} */ file) => {
    element.prepend(h('p', {}, 'Đang thu nhỏ ảnh…'))
    const picture = await shrink(file).catch(() => warn('Không đọc được ảnh này. Hãy chụp lại.'))
    const isNew = picture && !draft.pictures.some(({ sha256 }) => sha256 === picture.sha256)
    await set(isNew ? [...draft.pictures, picture].slice(0, mostPhotos) : draft.pictures)
  }
  const set = (/** @type {Picture[]} */ pictures) => {
    draft.pictures = pictures
    draw()
    return keep()
  }
  const thumbnail = (/** @type {Picture} */ picture) => {
    const src = URL.createObjectURL(new Blob([picture.bytes], { type: 'image/jpeg' }))
    const image = h('img', { src, alt: 'Ảnh đã chụp', onload: () => URL.revokeObjectURL(src) })
    const remove = button('Bỏ ảnh', () => set(draft.pictures.filter((other) => other !== picture)))
    return h('div', { className: 'row' }, h('span', {}, image), remove)
  }
  function draw() {
    const input = h('input', { type: 'file', accept: 'image/*', className: 'unseen' })
    input.onchange = handler(() => {
      const added = Promise.all(Array.from(input.files || [], add))
      part.adding = added.catch(() => undefined) // The handler says it, and saving stores the photo again.
      return added
    })
    const count = draft.pictures.length
    const take = h('label', { className: 'row' }, h('span', { className: 'link' }, 'Chụp ảnh'), input)
    if (count > 0) take.append(h('small', {}, `${count} ảnh`))
    element.textContent = ''
    element.append(...(count < mostPhotos ? [take] : []), ...draft.pictures.map(thumbnail))
  }
  draw()
  return part
}

/**
 * @param {Draft} draft
 * @param {{kept: () => void, saved: (alarm: string) => unknown}} on
 * @param {() => number} now
 */
export function editor(draft, on, now) {
  const { definition, typed } = draft.content
  let isClosing = false
  const keep = async () => {
    if (isClosing) return
    await draft.write()
    on.kept()
  }
  const parts = definition.fields.map((field) => {
    const problem = h('p', { className: 'bad' })
    const set = (/** @type {string} */ value) => {
      typed[field.name] = value
      problem.textContent = ''
      handler(keep)()
    }
    return { field, problem, element: h('div', {}, control(field, typed[field.name] || '', set), problem) }
  })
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
    for (const { field, problem } of parts) problem.textContent = problems.get(field.name) || ''
    const wrong = parts.find(({ field }) => problems.has(field.name))
    if (wrong) {
      for (const group of folded) if (group.contains(wrong.element)) group.open = true
      const input = wrong.element.querySelector('[name]')
      if (input instanceof HTMLElement) input.focus()
      wrong.element.scrollIntoView({ block: 'center' })
      return false
    }
    if (answers.length === 0 || new Blob([JSON.stringify(answers)]).size > mostAnswerBytes) {
      warn(answers.length === 0 ? 'Phiếu còn trống.' : 'Phiếu dài quá. Hãy viết ngắn lại.')
      return false
    }
    const { late } = await draft.write({ answers, alarm, written_ms: now() })
    warn(late ? 'Phiếu cũ đã gửi đi trước khi sửa xong. Xã sẽ nhận cả hai phiếu: hãy báo cho xã biết.' : '')
    await on.saved(alarm)
    return true
  })
  const discard = once(async () => {
    if (!confirm('Xóa phiếu này? Xã sẽ không nhận được.')) return false
    warn((await draft.discard()) ? '' : 'Phiếu vừa gửi đi nên không xóa được nữa. Hãy gọi cho xã.')
    history.back()
    return true
  })
  return [
    header(definition.title),
    ...parts.filter(({ field }) => !field.group).map(({ element }) => element),
    photos.element,
    ...folded,
    button('Xóa phiếu', discard, 'quiet bad'),
    h('footer', {}, button('Lưu phiếu', save, 'go')),
  ]
}
