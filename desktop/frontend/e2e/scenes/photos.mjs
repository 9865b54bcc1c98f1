// The browser's own decoder and encoder make a phone's photo small.
import assert from 'node:assert/strict'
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

export const scenes = [['a photo is attached small, upright and without its location', shrunk]]
