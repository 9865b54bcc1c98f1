// Measures a hamlet's phone on a link of 40 kbit/s, which both directions share, with a round trip of 0.6 s.
//
//   VUNGXA=bin/vungxa node e2e/phone-speed.mjs
//
// The bytes are those of HTTP/1.1 in both directions, without TLS and TCP. The photo is a drawing of 12 megapixels.
import { launch } from './browser.mjs'
import { photographHouse } from './camera.mjs'
import { addPhoto, settleIn, tap, withPhone } from './phone.mjs'

async function measure({ box, link, slip, startPhone }) {
  const [photo, page] = [await photographHouse(box.page), await startPhone()]
  page.setDefaultTimeout(120_000)
  Object.assign(link, { bitsPerSecond: 40_000, delayMs: 300 })
  const begin = () => {
    const [bytes, ms] = [link.bytes, performance.now()]
    return (what) =>
      console.log(
        `${what}: ${((link.bytes - bytes) / 1000).toFixed(1)} KB, ${((performance.now() - ms) / 1000).toFixed(1)} s`,
      )
  }
  let report = begin()
  await page.goto(slip.address)
  await page.getByRole('heading', { name: 'Thôn Thượng' }).waitFor()
  report('The first visit, until he can write')
  await settleIn(page)
  report('The first visit, until it opens without a signal')

  await tap(page, 'Thiệt hại do thiên tai')
  await page.getByLabel('Chủ hộ').fill('Vàng Mí Sính')
  await tap(page, 'Hôm nay')
  await page.getByLabel('Nhà bị thế nào?').fill('Tốc hết mái, đất tràn vào bếp')
  await addPhoto(page, photo)
  const text = page.waitForResponse(/forms\/\w+$/)
  report = begin()
  await tap(page, 'Lưu phiếu')
  const [{ size }] = (await text).request().postDataJSON().photos
  report('A form, until the province has it')
  report = begin()
  await page.waitForResponse(
    async (answer) => answer.url().includes('/photos/') && (await answer.json()).offset === size,
  )
  report(`A photo of ${(photo.length / 1e6).toFixed(1)} MB, redrawn in ${Math.round(size / 1000)} KB`)
}

const browser = await launch()
await withPhone(browser, measure).finally(() => browser.close())
