// An officer prints a hamlet's slip, and works through the forms that were sent with it.
import { deepEqual, equal } from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import { laptop, layoutFaults } from '../layout.mjs'
import * as as from '../officer.mjs'
import { withPhone } from '../phone.mjs'

const press = (within, name) => within.getByRole('button', { name, exact: true }).click()
const rowOf = (page, name) => page.getByRole('row', { name }).first()

async function submit(page, name) {
  await press(page.getByRole('dialog').last(), name)
  await page.getByRole('dialog').first().waitFor({ state: 'detached' })
}

/** Waits for a text, and checks the screen that shows it. */
async function sees(page, text, name) {
  await page.getByText(text).first().waitFor()
  if (process.env.PICTURES)
    await page.screenshot({ path: join(process.env.PICTURES, `office-${name}.png`), animations: 'disabled' })
  deepEqual(await layoutFaults(page), [], name)
  await accessible(page, name)
}

/** Sends a form as a phone does, with a JPEG if one is given. */
async function send(address, form, said, photo) {
  const { origin, hash } = new URL(address)
  const put = async (path, body) => {
    const headers = { 'X-Slip': hash.slice(1), 'Content-Type': 'application/json' }
    equal((await fetch(`${origin}/thon/forms/${path}`, { method: 'PUT', headers, body })).status, 200, path)
  }
  const id = randomBytes(16).toString('hex')
  const sha256 = photo && Buffer.from(await crypto.subtle.digest('SHA-256', photo)).toString('hex')
  const answers = Object.entries(said).map(([name, value]) => ({ name, label: name, value }))
  const photos = photo ? [{ sha256, size: photo.length }] : []
  await put(id, JSON.stringify({ form, name: answers[0].value, written_ms: Date.UTC(2009, 0, 1), answers, photos }))
  if (photo) await put(`${id}/photos/${sha256}?offset=0`, photo)
}

async function printSlip({ page, base }) {
  await page.goto(`${base}/hamlet-forms/slips`)
  await sees(page, 'Dùng được', 'slips')
  await press(rowOf(page, /Thôn Hạ/), 'In mã')
  await sees(page, 'Báo nguy hiểm', 'choose')
  const answered = page.waitForResponse(
    (one) => one.url().endsWith('/hamlet-slips') && one.request().method() === 'POST',
  )
  await press(page.getByRole('dialog'), 'In mã')
  const slip = await (await answered).json()
  await sees(page, 'Mã chỉ hiện lần này', 'printed')
  const sheet = await page.context().newPage()
  await sheet.setViewportSize({ width: 476, height: 718 }) // A5 within its margins
  await sheet.setContent(slip.html)
  const printed = await sheet.pdf({ preferCSSPageSize: true })
  if (process.env.PICTURES) await sheet.screenshot({ path: join(process.env.PICTURES, 'office-slip.png') })
  equal(printed.toString('latin1').match(/\/Type \/Page\b/g).length, 1, "the slip's pages")
  await sheet.close()
  await page.getByText('Tỉnh chưa nhận').first().waitFor({ state: 'detached' })
  await page.keyboard.press('Escape')
  return slip
}

async function receive({ page, base }, address) {
  const photo = await page.screenshot({ type: 'jpeg', quality: 20, clip: { x: 0, y: 0, width: 400, height: 300 } })
  await send(address, 'damage', { ChuHo: 'Lò Văn Sơn', GiaSuc: '1' })
  await send(address, 'damage', { ChuHo: 'Thào Seo Súa', MoTaNha: 'Tốc mái', GiaSuc: '2' })
  await send(address, 'damage', { ChuHo: 'Hờ A Dơ', HoaMau: '0.3' })
  await send(address, 'damage', { ChuHo: 'Lò Văn Sơn', GiaSuc: '3' })
  await send(address, 'damage', { ChuHo: 'Lý A Chứ', MatTich: '1', MoTaNha: 'Nhà sập' }, photo)
  await send(address, 'danger', { NguyHiem: 'landslide', MoTa: 'Sau điểm trường' })
  await page.goto(`${base}/today`)
  await sees(page, '6 phiếu chờ xem', 'today')
  await page.getByText('6 phiếu chờ xem').click()
  await sees(page, '1 ảnh', 'list')
}

async function enter({ page }) {
  await press(rowOf(page, /Lò Văn Sơn/), 'Vào sổ')
  await sees(page, 'hộ này đã có trong danh sách', 'one-click')
  await press(page, 'So sánh')
  await page.getByLabel('Cập nhật dòng đã có').check()
  await sees(page, 'Trong sổ', 'compare')
  await submit(page, 'Vào sổ')

  await press(page, 'Hờ A Dơ')
  await press(page.getByRole('dialog'), 'Trả lại')
  await sees(page, 'Trùng phiếu', 'return')
  await submit(page, 'Trả lại')
  await press(page, 'Đã trả lại')
  await press(page, 'Hờ A Dơ')
  await sees(page, 'Cho chờ xem lại', 'returned')
  await press(page, 'Cho chờ xem lại')
  await press(page.getByRole('dialog'), 'Hủy')
  await page.getByRole('button', { name: 'Chờ xem' }).click()

  for (const name of [/Thào Seo Súa/, /Hờ A Dơ/, /Cả thôn/]) await page.getByRole('checkbox', { name }).check()
  await press(page, 'Vào sổ 3 phiếu')
  await page.getByLabel('Mức hỏng của nhà: Thào Seo Súa').selectOption('2')
  await sees(page, 'Ngày thiên tai', 'grades')
  await submit(page, 'Vào sổ 3 phiếu')
  await page.getByText('Đã vào sổ 3 phiếu.').waitFor()

  await press(rowOf(page, /Lý A Chứ/), 'Vào sổ')
  await page.getByAltText('Ảnh 1').waitFor()
  await sees(page, 'theo giờ điện thoại', 'form')
  await page.getByRole('combobox', { name: 'Nhà ở' }).click()
  await page.getByRole('option', { name: 'Hỏng trên 70%' }).click()
  await submit(page, 'Vào sổ')
  await sees(page, 'Hãy gửi báo cáo thiên tai', 'casualty')
  await press(page, 'Mở báo cáo thiên tai')
  await submit(page, 'Bắt đầu')
  await press(page, 'Hộ bị thiệt hại')
  await sees(page, 'Lý A Chứ', 'households')
}

async function checkRegister(box) {
  const { page, base } = box
  const { items } = await as.post(box, 'collections/damages/search', {})
  const facts = items.map(({ values }) => [values.ChuHo, values.Nha ?? null, values.GiaSuc ?? null])
  deepEqual(
    facts.sort(([a], [b]) => a.localeCompare(b, 'vi')),
    [
      ['Hờ A Dơ', null, null],
      ['Lò Văn Sơn', null, 3],
      ['Lý A Chứ', '5', null],
      ['Thào Seo Súa', '2', 2],
    ],
  )
  await page.goto(`${base}/c/damages/r/${items.find(({ values }) => values.Nha === '5').id}`)
  await sees(page, 'Phiếu từ Thôn Hạ', 'record')
  await page.getByText('Phiếu từ Thôn Hạ').click()
  await page.getByAltText('Ảnh 1').waitFor()
  await page.goto(`${base}/hamlet-forms`)
  await press(page, 'Đã vào sổ')
  await sees(page, 'Lý A Chứ', 'entered')
  await press(page, 'Xóa phiếu đã xử lý')
  await sees(page, 'Xóa vĩnh viễn 0 phiếu', 'erase')
}

const play = ({ box: shared }) =>
  withPhone(shared.page.context().browser(), async ({ box }) => {
    await box.page.setViewportSize(laptop)
    await receive(box, (await printSlip(box)).address)
    await enter(box)
    await checkRegister(box)
  })

export const scenes = [["an officer prints a slip, and enters, compares and returns a hamlet's forms", play]]
