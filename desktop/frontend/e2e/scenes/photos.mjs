// The browser's own decoder and encoder make a phone's photo small.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { runnerImport } from 'vite'
import { accessible } from '../accessible.mjs'
import { attachPhoto, openAnyRecord, photograph } from '../camera.mjs'

async function shrunk({ box }) {
  const { page } = box
  await openAnyRecord(box)
  const photo = await photograph(page, ['Giấy xác nhận'])
  const stored = await attachPhoto(page, 'giấy.jpg', photo, () => accessible(page, 'the sizes of a photo'))
  assert.ok(stored.length < photo.length / 2, `${stored.length} of ${photo.length} bytes`)
  assert.ok(photo.includes('Exif\0') && !stored.includes('Exif\0'), 'the metadata is gone')
  const size = await page.getByRole('img', { name: 'giấy.jpg' }).evaluate(async (image) => {
    await image.decode()
    return [image.naturalWidth, image.naturalHeight]
  })
  assert.deepEqual(size, [2048, 2730])
}

const choose = (page, file) => page.locator('[data-files] input[type="file"]').setInputFiles(file)
const open = (page, name) => page.locator('[data-file]', { hasText: name }).getByRole('button').click()

/** A browser hands a pasted photo over as a PNG. */
async function asPng(jpeg) {
  const bitmap = await createImageBitmap(new Blob([Uint8Array.from(atob(jpeg), (letter) => letter.charCodeAt(0))]))
  const canvas = Object.assign(document.createElement('canvas'), { width: 1920, height: 2560 })
  canvas.getContext('2d').drawImage(bitmap, 0, 0, canvas.width, canvas.height)
  return canvas.toDataURL('image/png').split(',')[1]
}

async function turned({ box }) {
  const { page } = box
  await openAnyRecord(box)
  const photo = await photograph(page, ['Đơn đề nghị'])
  const buffer = Buffer.from(await page.evaluate(asPng, photo.toString('base64')), 'base64')
  await choose(page, { name: 'đơn.png', mimeType: 'image/png', buffer })
  const dialog = page.getByRole('dialog')
  const press = (name) => dialog.getByRole('button', { name, exact: true }).click()
  await dialog.getByText(/MB → \d+ kB/i).waitFor()
  await press('Đính kèm')
  await open(page, 'đơn.jpg')
  const picture = dialog.getByRole('img', { name: 'đơn.jpg' })
  await picture.evaluate((image) => image.decode())
  await press('Xoay')
  const sideways = await picture.boundingBox()
  assert.ok(sideways.width >= 700 && sideways.width > sideways.height, JSON.stringify(sideways))
  await press('Phóng to')
  assert.ok((await picture.boundingBox()).width > 1.9 * sideways.width)
  await accessible(page, 'an enlarged picture')
  await page.keyboard.press('Escape')
}

async function tooLarge({ box }) {
  const { page } = box
  const { module: made } = await runnerImport(join(import.meta.dirname, '../../src/testkit/pdf.ts'))
  const picture = { jpeg: Buffer.from('never decoded'), width: 7016, height: 9921 }
  await openAnyRecord(box)
  await choose(page, { name: 'a3.pdf', mimeType: 'application/pdf', buffer: Buffer.from(made.pdfOf([], { picture })) })
  await open(page, 'a3.pdf')
  await page.getByText('Trang này quá lớn').waitFor()
  await page.keyboard.press('Escape')
}

export const scenes = [
  ['a photo is attached small, upright and without its location', shrunk],
  ['a PNG photo is made small too, and can be turned and enlarged', turned],
  ['an A3 page at 600 dpi says that it is too large to show', tooLarge],
]
