// The procedure from a citizen's words, accents with one key, and their switches.
import assert from 'node:assert/strict'
import { Buffer } from 'node:buffer'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const typed = 'nha ong Nguyen Van Hung, gan truong tieu hoc, cuoi ngo'
const address = (page) => page.locator('input[name="person-address"]')
const proposal = (page) => page.getByRole('dialog', { name: 'thêm dấu' })
const guess = (page, name) =>
  page
    .getByRole('listbox')
    .getByRole('option')
    .first()
    .filter({ hasText: new RegExp(`${name}.*Gợi ý.*Thời hạn.*Phí.*Giấy tờ`) })

async function propose(page) {
  await page.keyboard.press('F2')
  await proposal(page).locator('p:focus').waitFor()
}

/** The forms' clocks tick all the time and React's scheduler is slow, so a redraw is waiting whenever she types. */
function keepRedrawWaiting() {
  const { setInterval, setTimeout, MessagePort } = globalThis
  globalThis.setInterval = (tick) => setInterval(tick, 5)
  const { postMessage } = MessagePort.prototype
  MessagePort.prototype.postMessage = function (...message) {
    setTimeout(() => postMessage.apply(this, message), 400)
  }
}

export const scenes = [
  [
    "the bar suggests a procedure from a citizen's words, with term, fee and papers",
    async ({ laptop }) => {
      await as.toSection(laptop, 'Hôm nay')
      await laptop.page.locator('input[name="find"]').fill('con tôi mới sinh')
      await guess(laptop.page, 'đăng ký khai sinh').waitFor()
    },
  ],

  [
    'so does the reception',
    async ({ laptop: { page } }) => {
      await page.keyboard.press('Enter')
      await page.locator('input[name="person-name"]:focus').waitFor()
      await page.locator('input[name="procedure"]').fill('ba toi vua qua doi')
      await guess(page, 'đăng ký khai tử').waitFor()
    },
  ],

  [
    'F2 proposes accents, and Esc refuses them',
    async ({ laptop: { page } }) => {
      await page.keyboard.press('Escape')
      await address(page).fill(typed)
      await propose(page)
      await page.keyboard.press('Escape')
      await proposal(page).waitFor({ state: 'detached' })
      assert.equal(await address(page).inputValue(), typed)
      await propose(page)
      await accessible(page, 'accents')
    },
  ],

  [
    'a name gets only the accents that the officer chooses',
    async ({ laptop: { page } }) => {
      await page.getByLabel('Tên riêng: Nguyen').press('ArrowDown')
      await page.keyboard.press('Enter')
      await proposal(page).waitFor({ state: 'detached' })
      await page.keyboard.type(' 5')
      assert.equal(await address(page).inputValue(), 'nhà ông Nguyễn Van Hung, gần trường tiểu học, cuối ngõ 5')
      await page.getByText('Nhập lại từ đầu').click()
    },
  ],

  [
    'the trial of an import shows the accents suggested for a column',
    async ({ box: { page, base } }) => {
      await page.goto(`${base}/c/dossiers`)
      await as.openImport({ page })
      const list = `Họ tên;Địa chỉ;Thủ tục\nLe Van Thu;${typed};1.001193\n`
      await page
        .locator('input[type="file"]')
        .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(list) })
      await page.getByLabel('Gợi ý thêm dấu').click()
      await page.getByText('nhà ông [Nguyen] [Van] [Hung], gần trường').waitFor()
    },
  ],

  [
    'on a busy PC, the hint for F2 takes no letter out of its field',
    async ({ box }) => {
      const { page } = box
      const values = { MaTTHC: '1.001193', ChuHoSo: 'Lù Thị Chậm' }
      const { id } = await as.post(box, 'collections/dossiers/records', { values })
      await page.goto(`${box.base}/c/petitions`)
      await page.locator('main h1').waitFor()
      await page.evaluate(keepRedrawWaiting)
      await page.evaluate((path) => globalThis.history.pushState(null, '', path), `/c/dossiers/r/${id}`)
      await page.locator('main dl').first().waitFor()
      await page.locator('main h1').press('e')
      await page.locator('main form :focus').waitFor()
      await as.input(box, 'Địa chỉ').focus()
      await page.evaluate(() => new Promise((ticked) => globalThis.setInterval(ticked)))
      await page.keyboard.insertText(typed)
      await page.locator('body > span', { hasText: 'F2' }).waitFor()
      assert.equal(await as.input(box, 'Địa chỉ').inputValue(), typed)
      await page.keyboard.press('Control+s')
      await page.locator('[data-field="DiaChi"]').getByText(typed).waitFor()
      await page.reload()
    },
  ],

  [
    'a switch in the settings turns a suggestion off and on',
    async ({ box }) => {
      await as.toSection(box, 'Cài đặt')
      await as.fromDirectory(box, 'Gợi ý của máy')
      const toggle = (checked) => box.page.getByRole('switch', { name: 'Thêm dấu', checked })
      await toggle(true).click()
      await toggle(false).waitFor()
      await box.page.reload()
      await toggle(false).click()
      await toggle(true).waitFor()
    },
  ],
]
