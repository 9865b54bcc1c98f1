// Makes a photo of a paper as a phone saves it, and attaches photos through the page.
import { Buffer } from 'node:buffer'
import { readFile } from 'node:fs/promises'

/** An Exif segment: the picture lies on its side, and there is a GPS directory that says "north". */
const exif = Buffer.from(
  [
    'ffe1 0040 457869660000 4d4d002a00000008',
    '0002 011200030000000100060000 882500040000000100000026 00000000',
    '0001 00010002000000024e000000 00000000',
  ]
    .join('')
    .replaceAll(' ', ''),
  'hex',
)

/** Runs in the browser. The paper fills nine tenths of 12 megapixels, is askew and unevenly lit, and has noise. */
function drawPhoto({ lines, modules }) {
  const canvas = Object.assign(globalThis.document.createElement('canvas'), { width: 4000, height: 3000 })
  const pen = canvas.getContext('2d')
  pen.textRendering = 'geometricPrecision'
  pen.fillStyle = '#6b4a2f'
  pen.fillRect(0, 0, 4000, 3000)
  pen.translate(200, 2770)
  pen.rotate(-Math.PI / 2 + 0.008)
  pen.scale(3600 / 297, 3600 / 297) // From here on, lengths are millimetres.
  const light = pen.createLinearGradient(0, 0, 210, 297)
  light.addColorStop(0, '#f0ece2')
  light.addColorStop(1, '#c9c4b8')
  pen.fillStyle = light
  pen.fillRect(0, 0, 210, 297)
  Object.assign(pen, { fillStyle: '#2a2a2e', font: '3.9px "Be Vietnam Pro"' })
  lines.forEach((line, i) => pen.fillText(line, 22, 25 + 7.5 * i))
  const step = 20 / modules.length
  modules.forEach((row, y) => row.forEach((dark, x) => dark && pen.rect(25 + x * step, 250 + y * step, step, step)))
  pen.fill()
  Object.assign(pen, { fillStyle: '#c8323c', strokeStyle: '#c8323c', lineWidth: 0.4, font: '2.4px "Be Vietnam Pro"' })
  pen.beginPath()
  pen.arc(140, 258, 18, 0, 2 * Math.PI)
  pen.stroke()
  pen.fillText('ỦY BAN NHÂN DÂN XÃ THỬ', 125, 256)
  Object.assign(pen, { strokeStyle: '#23358f', lineWidth: 0.25 })
  pen.stroke(new globalThis.Path2D('M146 266c9-26 12-16 5 0s12-14 10-3s8-8 9-2l18-6'))
  pen.resetTransform()
  pen.filter = 'blur(1px)'
  pen.drawImage(canvas, 0, 0)
  const image = pen.getImageData(0, 0, 4000, 3000)
  for (let i = 0, seed = 1, { data } = image; i < data.length; i += 4) {
    seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0
    for (let colour = 0; colour < 3; colour++) data[i + colour] += (seed >>> 28) - 8
  }
  pen.putImageData(image, 0, 0)
  return canvas.toDataURL('image/jpeg', 0.92)
}

/** Returns a JPEG of a paper with some lines, a stamp, a signature, and a QR code of 20 mm with these `modules`. */
export async function photograph(page, lines, modules = []) {
  return withExif(await page.evaluate(drawPhoto, { lines, modules }))
}

/** Runs in the browser. A house with a torn roof stands among leaves, whose detail costs bytes as a real hill does. */
function drawHouse({ width, leaves }) {
  const canvas = Object.assign(globalThis.document.createElement('canvas'), { width, height: (width * 3) / 4 })
  const pen = canvas.getContext('2d')
  pen.scale(width / 400, width / 400)
  const fill = (fillStyle, path) => Object.assign(pen, { fillStyle }).fill(new globalThis.Path2D(path))
  fill('#c3cfd8', 'M0 0H400V300H0z')
  fill('#8fa89b', 'M0 130L70 50 150 120 260 30 400 140V300H0z')
  fill('#5d8a54', 'M0 170Q120 90 400 180V300H0z')
  let seed = 1
  const random = (most) => ((seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) / 2 ** 32) * most
  for (let i = 0; i < leaves; i++)
    fill(`hsl(${70 + random(60)} 40% ${12 + random(45)}%)`, `M${random(400)} ${110 + random(190)}l2 ${random(2)} -1 2z`)
  fill('#a98c66', 'M60 300L130 240H300L360 300z')
  fill('#8a6238', 'M130 175H290V250H130z')
  fill(
    '#3b2a1a',
    'M195 200h30v50h-30zM150 195h25v22h-25zM215 176l-4-46h5l6 46zM245 176l-13-46h5l15 46zM275 176l-22-46h5l24 46zM190 128h70v5h-70z',
  )
  fill('#70787e', 'M112 178L155 126h45l-8 24 10 28zM285 268l45-14 28 18-48 16z')
  return canvas.toDataURL('image/jpeg', leaves > 0 ? 0.92 : 0.6)
}

/** Returns a JPEG of a damaged house. node/app/demo/house.jpg is the same drawing, 400 wide and without leaves. */
export const photographHouse = async (page) => withExif(await page.evaluate(drawHouse, { width: 4000, leaves: 40_000 }))

function withExif(dataURL) {
  const jpeg = Buffer.from(dataURL.split(',')[1], 'base64')
  return Buffer.concat([jpeg.subarray(0, 2), exif, jpeg.subarray(2)])
}

export async function openAnyRecord({ page, base }) {
  await page.goto(`${base}/c/meetings`)
  await page.locator('main tbody a').first().click()
  await page.locator('[data-files]').waitFor()
}

/** Attaches a photo to the open record, calls `decide` with the dialog, and returns what the node has stored. */
export async function attachPhoto(page, name, buffer, decide = () => {}) {
  await page.locator('[data-files] input[type="file"]').setInputFiles({ name, mimeType: 'image/jpeg', buffer })
  const dialog = page.getByRole('dialog')
  await dialog.locator('li[aria-busy=false]').waitFor()
  await decide(dialog)
  await dialog.getByRole('button', { name: 'Đính kèm', exact: true }).click()
  await page.locator('[data-file]', { hasText: name }).getByRole('button').click()
  const [saved] = await Promise.all([page.waitForEvent('download'), dialog.getByText('Tải về').click()])
  await page.keyboard.press('Escape')
  return readFile(await saved.path())
}
