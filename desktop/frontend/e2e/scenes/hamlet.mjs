// The head of a hamlet writes forms on a small phone, first without a signal and then on a link that keeps breaking.
import { deepEqual, equal, ok } from 'node:assert/strict'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import { photographHouse } from '../camera.mjs'
import * as as from '../officer.mjs'
import { addPhoto, android, printSlip, settleIn, smallScreen, tap, withPhone } from '../phone.mjs'

const iPhone = 'Mozilla/5.0 (iPhone; CPU iPhone OS 16_6 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148 Safari/604.1'

/** Waits for a text, and checks the screen that shows it. */
async function sees(page, text, name) {
  await page.getByText(text).first().waitFor()
  if (name === undefined) return
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `phone-${name}.png`) })
  equal(await page.evaluate(() => document.documentElement.scrollWidth), 360, `the width of ${name}`)
  await accessible(page, name)
}

const databases = (page) => page.evaluate(async () => (await indexedDB.databases()).length)

async function inOtherBrowser(box, userAgent, play) {
  const context = await box.page
    .context()
    .browser()
    .newContext({ ...smallScreen, userAgent })
  await play(await context.newPage()).finally(() => context.close())
}

async function scanElsewhere({ box, slip }) {
  await inOtherBrowser(box, `${android} Zalo android/12100710`, async (page) => {
    await page.goto(slip.address)
    await sees(page, 'Hãy mở bằng Chrome', 'chat')
    ok((await page.getByRole('link').getAttribute('href')).includes(new URL(slip.address).hash))
    equal(await databases(page), 0, "databases in a chat program's browser")
  })
  await inOtherBrowser(box, iPhone, async (page) => {
    await page.goto(slip.address)
    await sees(page, 'Thêm vào MH chính', 'iphone')
    deepEqual([page.url(), await page.locator('link[rel="manifest"]').count()], [slip.address, 0], "the icon's address")
  })
}

/** Returns the page, with two forms that wait: one of a household, and one with a missing person and a photo. */
async function writeOffline({ box, link, slip, startPhone }) {
  let page = await startPhone()
  await page.goto(slip.address)
  await sees(page, 'Thôn Thượng', 'icon')
  await settleIn(page)
  ok(!page.url().includes('#'), 'the secret is still in the address')
  link.isUp = false
  await tap(page, 'Thiệt hại do thiên tai')
  await page.getByLabel('Chủ hộ').fill('Giàng A <b>Pháo')
  await tap(page, 'Hôm nay')
  await page.getByText('Lúa, hoa màu, vật nuôi').tap()
  await page.locator('[name="Lua"]').fill('0,3')
  await sees(page, 'Lưu phiếu', 'crops')
  await page.getByRole('button', { name: 'Lưu phiếu' }).dblclick()
  await sees(page, '1 phiếu chưa gửi')
  await tap(page, 'Thiệt hại do thiên tai')
  await page.getByLabel('Chủ hộ').fill('Vàng Mí Sính')
  ok(await page.getByLabel('Ngày xảy ra').inputValue(), "the last household's day")
  for (const step of ['Bớt: Người chết', 'Thêm: Người mất tích', 'Bớt: Người bị thương']) await tap(page, step)
  await addPhoto(page, await photographHouse(box.page))
  await tap(page, 'Quay lại')
  await sees(page, 'Đang ghi dở', 'draft')

  page = await startPhone()
  await page.clock.setFixedTime(new Date('2009-01-01'))
  await page.goto(`${link.origin}/thon/`)
  await tap(page, 'Vàng Mí Sính')
  await page.getByLabel('Nhà bị thế nào?').fill('Tốc hết mái')
  await sees(page, '1 ảnh', 'form')
  await tap(page, 'Lưu phiếu')
  await sees(page, 'Phiếu có 1 người mất tích đã lưu trong máy này.', 'telephone')
  equal(await page.getByRole('link', { name: 'Gọi ngay' }).getAttribute('href'), 'tel:0000502401')
  await tap(page, 'Về trang đầu')
  await sees(page, 'Hãy gọi ngay cho xã', 'home')
  await tap(page, 'Phiếu đã ghi')
  await sees(page, 'Giàng A <b>Pháo', 'unsent')
  await tap(page, 'Giàng A')
  await page.getByLabel('Chủ hộ').fill('Giàng A Pháo')
  await tap(page, 'Lưu phiếu')
  await sees(page, 'Giàng A Pháo')
  return page
}

const formsAt = async (box) => (await as.post(box, 'hamlet-forms/search', {})).forms

async function sendAndEnter({ box, link }, page) {
  Object.assign(link, { isUp: true, breaksAfter: 20_000, breaks: 0 })
  await tap(page, 'Gửi ngay')
  const hasPhoto = (forms) => forms.some(({ photos }) => photos.length > 0)
  const forms = await as.until("the office's forms", () => formsAt(box), hasPhoto)
  ok(link.breaks > 2, `the link has broken ${link.breaks} times`)
  link.breaksAfter = Infinity
  deepEqual(
    forms.map(({ name }) => name),
    ['Vàng Mí Sính', 'Giàng A Pháo'],
  )
  const [missing, household] = forms
  ok(missing.received_ms > Date.UTC(2020, 0), "the phone's clock has become the date of receipt")
  const address = `${box.base}/api/v0/hamlet-forms/${missing.id}/photos/${missing.photos[0]}`
  const photo = await (await box.page.request.get(address, { headers: await as.sessionHeaders(box) })).body()
  ok(photo.length > 20_000 && photo.length <= 120_000, `the photo has ${photo.length} bytes`)
  ok(!photo.includes('Exif'), 'the photo has kept its location')

  await as.post(box, `hamlet-forms/${missing.id}/return`, { reason: 'call' })
  await box.page.goto(`${box.base}/hamlet-forms`)
  await box.page.getByRole('row', { name: household.name }).getByRole('button', { name: 'Vào sổ' }).click()
  await box.page.getByText('Đã vào sổ 1 phiếu.').waitFor()
  const { record } = await as.post(box, `hamlet-forms/${household.id}`, undefined, 'GET')
  const { values } = await as.post(box, `collections/damages/records/${record}`, undefined, 'GET')
  deepEqual([values.ChuHo, values.Thon, Number(values.Lua)], ['Giàng A Pháo', 'Thôn Thượng', 0.3])
  await sees(page, 'Xã đã vào sổ')
  await sees(page, 'Xã trả lại: hãy gọi cho xã', 'states')
  await as.until(
    'what the phone keeps',
    () => storedText(page),
    (text) => !text.includes('"bytes"'),
  )
  await tap(page, 'Quay lại')
  await sees(page, 'Gọi xã')
}

const storedText = (page) =>
  page.evaluate(async () => {
    const { Store } = await import('./store.js')
    return new Store(indexedDB).run(async (t) => {
      const forms = await t.forms()
      return JSON.stringify([forms, await Promise.all(forms.map(({ id }) => t.pictures(id)))])
    })
  })

async function changeSlip({ box, slip }, page) {
  const [next, foreign] = [await printSlip(box, 'Thôn Thượng', slip.id), await printSlip(box, 'Thôn Hạ')]
  await tap(page, 'Báo nguy hiểm')
  await page.getByLabel('Sạt lở').check()
  await sees(page, 'Có chuyện gì?', 'danger')
  await tap(page, 'Lưu phiếu')
  await tap(page, 'Về trang đầu')
  await sees(page, 'Mã QR của máy này đã bị thu hồi', 'withdrawn')
  await page.goto(foreign.address)
  await sees(page, 'Mã QR này của Thôn Hạ', 'foreign')
  await tap(page, 'Giữ Thôn Thượng')
  await sees(page, '1 phiếu chưa gửi')
  await page.goto(next.address)
  const isDanger = ({ danger, hamlet }) => danger === 'Sạt lở' && hamlet === 'Thôn Thượng'
  const forms = await as.until(
    'the danger',
    () => formsAt(box),
    (all) => all.some(isDanger),
  )
  equal(forms.length, 3, 'forms at the office')
  await page.getByText('Hãy gọi ngay cho xã').waitFor({ state: 'detached' })
}

async function findMissingPerson(page) {
  await tap(page, 'Phiếu đã ghi')
  await tap(page, 'Vàng Mí Sính')
  await sees(page, 'Xã đã có 1 ảnh', 'returned')
  await tap(page, 'Sửa và gửi lại')
  await tap(page, 'Thêm: Người chết')
  await tap(page, 'Bớt: Người mất tích')
  const sent = page.waitForResponse(/forms\/\w+\/corrects\/\w+$/)
  await tap(page, 'Lưu phiếu')
  const { answers } = (await sent).request().postDataJSON()
  deepEqual(
    answers.slice(2).map(({ value }) => value),
    ['1', '0', '0', 'Tốc hết mái'],
  )
  await sees(page, 'Phiếu đã tới xã')
}

const play = ({ box }) =>
  withPhone(box.page.context().browser(), async (setting) => {
    await scanElsewhere(setting)
    const page = await writeOffline(setting)
    await sendAndEnter(setting, page)
    await changeSlip(setting, page)
    await findMissingPerson(page)
  })

export const scenes = [["a phone's forms outlast a restart and a breaking link, and reach the office once", play]]
