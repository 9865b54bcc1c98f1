// Takes the photos of a form, and makes them small.
import { button, h, handler, warn, withAttribute } from './dom.js'
import { hex } from './store.js'

/** @import { Draft, Picture } from './store.js' */

/** The province takes a little more than these. */
const [mostPhotos, mostPhotoBytes] = [3, 120000]

/** Returns how often a JPEG has to be turned clockwise, by its EXIF. @param {ArrayBuffer} bytes */
export function quarterTurns(bytes) {
  const file = new DataView(bytes)
  try {
    let at = 2
    while (file.getUint16(at) !== 0xffe1) at += 2 + file.getUint16(at + 2)
    const isLittle = file.getUint16(at + 10) === 0x4949
    const tags = at + 10 + file.getUint32(at + 14, isLittle)
    for (let tag = tags + 2; tag < tags + 12 * file.getUint16(tags, isLittle); tag += 12)
      if (file.getUint16(tag, isLittle) === 0x112) return [6, 3, 8].indexOf(file.getUint16(tag + 8, isLittle)) + 1
  } catch (error) {
    if (!(error instanceof RangeError)) throw error // Otherwise the file has no EXIF.
  }
  return 0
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
  // Browsers that know this property turn a photo themselves.
  const turns = CSS.supports('image-orientation', 'from-image')
    ? 0
    : quarterTurns(await new Response(file.slice(0, 1 << 17)).arrayBuffer())
  for (let side = 1024; side > 200; side *= 0.8) {
    const scale = Math.min(1, side / Math.max(image.width, image.height))
    const [width, height] = [Math.ceil(image.width * scale), Math.ceil(image.height * scale)]
    const canvas = h('canvas', turns % 2 ? { width: height, height: width } : { width, height })
    const pen = canvas.getContext('2d')
    if (!pen) break
    pen.fillStyle = 'white'
    pen.fillRect(0, 0, canvas.width, canvas.height)
    pen.imageSmoothingQuality = 'high'
    pen.translate(canvas.width / 2, canvas.height / 2)
    pen.rotate((turns * Math.PI) / 2)
    pen.drawImage(image, -width / 2, -height / 2, width, height)
    /** @type {Blob | null} */
    const jpeg = await new Promise((resolve) => canvas.toBlob(resolve, 'image/jpeg', 0.6))
    if (!jpeg || jpeg.size > mostPhotoBytes) continue
    const bytes = await new Response(jpeg).arrayBuffer()
    return { sha256: hex(new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))), bytes }
  }
  throw new Error("the photo can't be drawn")
}

/** @param {Picture} picture */
export function thumbnail(picture) {
  const src = URL.createObjectURL(new Blob([picture.bytes], { type: 'image/jpeg' }))
  return h('img', { src, alt: 'Ảnh đã chụp', onload: () => URL.revokeObjectURL(src) })
}

/** @param {Draft} draft @param {() => Promise<unknown>} keep */
export function photoPart(draft, keep) {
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
  const photoRow = (/** @type {Picture} */ picture) => {
    const remove = button('Bỏ ảnh', () => set(draft.pictures.filter((other) => other !== picture)))
    return h('div', { className: 'row' }, h('span', {}, thumbnail(picture)), remove)
  }
  /**
   * Since Android 14, one input offers either the camera or the gallery.
   * @param {string} text
   * @param {boolean} isCamera
   */
  function source(text, isCamera) {
    const input = h('input', { type: 'file', accept: 'image/*', className: 'unseen' })
    if (isCamera) withAttribute(input, 'capture', 'environment')
    input.onchange = handler(() => {
      const added = Promise.all(Array.from(input.files || [], add))
      part.adding = added.catch(() => undefined) // The handler says it, and saving stores the photo again.
      return added
    })
    return h('label', { className: 'row' }, h('span', { className: 'link' }, text), input)
  }
  function draw() {
    const [count, { earlier }] = [draft.pictures.length, draft.content]
    const counts = [earlier && `Phiếu trước đã có ${earlier} ảnh`, count && `${count} ảnh`]
      .filter(Boolean)
      .join(' · thêm ')
    element.textContent = ''
    if (count < mostPhotos) element.append(source('Chụp ảnh', true), source('Chọn ảnh có sẵn', false))
    element.append(h('p', {}, counts && h('small', {}, counts)), ...draft.pictures.map(photoRow))
  }
  draw()
  return part
}
