// The parts that screens are built from. A string always becomes a text node, and never markup.

/** @typedef {Node | string | false | undefined} Child */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[NoInfer<Tag>]>} properties
 * @param {Child[]} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function h(tag, properties = {}, ...children) {
  const element = Object.assign(document.createElement(tag), properties)
  for (const child of children) if (child) element.append(child)
  return element
}

const outlines = {
  danger: 'M12 4l9 16H3zM12 10v4M12 17v.2',
  damage: 'M4 11l8-7 8 7M6 10v10h12V10M10 20v-6h4v6',
  register: 'M4 5h16v14H4zM4 10h16M10 5v14',
  question: 'M4 5h16v11H9l-5 4z',
  notice: 'M5 17h14l-2-3v-4a5 5 0 00-10 0v4zM10 20h4',
  list: 'M5 5h14v14H5zM9 12l2 2 4-5',
  draft: 'M4 20l1-4L16 5l3 3L8 19z',
  phone: 'M7 3h10v18H7zM12 9v6M9 12h6',
}

/** @param {keyof typeof outlines} name */
export function icon(name) {
  const make = (/** @type {string} */ tag) => document.createElementNS('http://www.w3.org/2000/svg', tag)
  const [svg, path] = [make('svg'), make('path')]
  svg.setAttribute('viewBox', '0 0 24 24')
  svg.setAttribute('aria-hidden', 'true')
  path.setAttribute('d', outlines[name])
  svg.append(path)
  return svg
}

/** @template {Element} T @param {T} element @param {string} name @param {string} value */
export function withAttribute(element, name, value) {
  element.setAttribute(name, value)
  return element
}

/** Says that something couldn't be stored, above whatever screen is open. @param {unknown} error */
export function reportFailure(error) {
  const isFull = error instanceof DOMException && error.name === 'QuotaExceededError'
  warn(
    isFull
      ? 'Chưa lưu được: máy hết chỗ. Hãy xóa bớt ảnh hoặc video trong máy rồi lưu lại.'
      : 'Chưa lưu được vào máy. Hãy thử lại. Nếu vẫn không được, hãy ghi ra giấy và gọi cho xã.',
  )
}

/** Shows a warning until he taps it. Without a text, it removes the present one. */
export function warn(text = '') {
  for (const old of Array.from(document.querySelectorAll('.warning'))) old.remove()
  const warning = withAttribute(h('p', { className: 'warning', onclick: () => warn() }, text), 'role', 'alert')
  if (text) document.body.prepend(warning)
}

/** Makes a handler whose failure is said on the screen. @param {() => unknown} work */
export const handler = (work) => () => void new Promise((resolve) => resolve(work())).catch(reportFailure)

/** @param {string} text @param {() => unknown} work */
export const button = (text, work, className = '') =>
  h('button', { type: 'button', className: `button ${className}`, onclick: handler(work) }, text)

/** @param {string} title */
export const header = (title) =>
  h(
    'header',
    {},
    withAttribute(
      button('‹', () => history.back(), 'back'),
      'aria-label',
      'Quay lại',
    ),
    h('h1', {}, title),
  )

/** @param {keyof typeof outlines} name @param {string} title @param {string} hint @param {() => unknown} open */
export const row = (name, title, hint, open, end = '›', tone = '') =>
  h(
    'button',
    { className: 'row', onclick: handler(open) },
    icon(name),
    h('span', {}, h('b', {}, title), h('small', { className: tone }, hint)),
    end,
  )

/** @param {string} title @param {Child} text */
export const note = (title, text, tone = '') =>
  h('div', { className: `note ${tone}` }, icon('danger'), h('div', {}, h('b', {}, title), h('div', {}, text)))
