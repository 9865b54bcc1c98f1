// A province adds a text of law, and an officer finds its article while her links are cut.
import { Buffer } from 'node:buffer'
import { decision, earlierText } from '../lawtexts.mjs'
import * as as from '../officer.mjs'

const title = /^Quyết định.*bến đò/

const press = (within, name) => within.getByRole('button', { name, exact: true }).click()

async function add({ province }) {
  const { page } = province
  await page.goto(`${province.base}/law`)
  const input = page.locator('main input[type="file"]')
  await input.setInputFiles({ name: 'cũ.doc', mimeType: 'application/msword', buffer: Buffer.from('{\\rtf1}') })
  await page.getByRole('dialog').getByText('.docx').waitFor()
  province.faults.splice(0, Infinity, ...province.faults.filter((fault) => !/status of 4.*\/drafts$/.test(fault)))
  await press(page, 'Bỏ qua tệp này')
  await input.setInputFiles(decision)
  await page.getByText('Thiếu điều 3.').waitFor()
  await page.getByLabel('Điều 3 bắt đầu ở đoạn').selectOption({ index: 2 })
  await page.getByText('Thiếu điều 3.').waitFor({ state: 'detached' })
  await page.getByLabel('Điều 3 bắt đầu ở đoạn').selectOption('')
  await press(page, 'Lưu')
  await page.getByRole('row').getByRole('link', { name: title }).waitFor()
}

async function ask({ laptop }) {
  const { page, base } = laptop
  await page.goto(`${base}/law`)
  const row = page.getByRole('row').filter({ has: page.getByRole('link', { name: title }) })
  await row.waitFor()
  await row.getByText('Nội dung chưa về').waitFor({ state: 'detached' })
  await as.setLines(laptop, 'cut')
  await page.goto(`${base}/law`)
  await page.getByLabel('Câu hỏi').fill('xe may qua do mat bao nhieu tien')
  await page.getByText('Trẻ em và người cao tuổi').first().waitFor()
  await page.getByRole('link', { name: 'Điều 2. Giá qua đò' }).click()
  await page.locator('[data-asked]').getByText('Trẻ em').waitFor()

  await page.goto(base)
  await page.locator('input[name="find"]').fill('Thời hạn giải quyết khiếu nại lần đầu là bao lâu?')
  await page.locator('[data-first]').getByText('Điều 4. Thời hạn giải quyết khiếu nại').waitFor()
  await page.keyboard.press('Enter')
  await page.getByText('Điều này có sửa đổi').getByRole('link', { name: '07/2026/MẪU' }).waitFor()
  await as.setLines(laptop, 'restore')
}

async function openByNumber({ laptop: { page, base } }) {
  await page.goto(`${base}/law`)
  await page.getByLabel('Câu hỏi').fill('Quyết định 12/2026/QĐ-UBND')
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: title }).waitFor()

  await page.goto(base)
  await page.locator('input[name="find"]').fill('đăng ký khai sinh')
  await page.getByRole('option', { name: /Điều 1. Giấy tờ khi đăng ký khai sinh/ }).waitFor()
  await page.locator('input[name="find"]').fill('12/2026/QĐ-UBND')
  await page.locator('[data-first]').getByText(title).first().waitFor()
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: title }).waitFor()
}

async function repeal({ province, laptop: { page, base } }) {
  await as.post(province, 'law/texts', earlierText)
  await province.page.goto(`${province.base}/law`)
  await page.goto(`${base}/law`)
  await page.getByLabel('Câu hỏi').fill('xe may qua do mat bao nhieu tien')
  const article = page.getByRole('link', { name: 'Điều 2. Giá qua đò' })
  await article.waitFor()
  await press(province.page, 'Xem đề xuất')
  await province.page.getByRole('dialog').getByText('Bãi bỏ Điều 2 của').waitFor()
  await press(province.page, 'Lưu')
  await province.page.getByText('Có đề xuất').waitFor({ state: 'detached' })
  await article.waitFor({ state: 'detached' })
  await page.getByLabel('Cả văn bản đã bị thay thế').check()
  await page.getByText('Điều này đã bị bãi bỏ').waitFor()

  await province.page.getByRole('link', { name: earlierText.title }).click()
  await press(province.page, 'Sửa thông tin')
  await press(province.page, 'Bỏ dòng')
  await province.page.keyboard.press('Escape')
  await province.page.getByRole('dialog').nth(1).waitFor()
  await province.page.keyboard.press('Escape')
  await province.page.getByRole('dialog').nth(1).waitFor({ state: 'detached' })
  await press(province.page, 'Lưu')
  await page.getByText('Điều này đã bị bãi bỏ').waitFor({ state: 'detached' })
  await province.page.goto(`${province.base}/law`)
}

async function withdraw({ province, laptop }) {
  await laptop.page.goto(`${laptop.base}/law`)
  await laptop.page.getByRole('link', { name: title }).waitFor()
  await province.page.getByRole('link', { name: title }).click()
  await press(province.page.locator('[data-page-actions]'), 'Rút văn bản')
  await press(province.page.getByRole('dialog'), 'Rút văn bản')
  await laptop.page.getByRole('link', { name: title }).waitFor({ state: 'detached' })
}

export const scenes = [
  ['a province is refused an old Word file, and adds a text with a gap', add],
  ['an officer without a link finds an article, on its page and in the bar', ask],
  ['a number opens its text, on the page and in the bar', openByNumber],
  ['a confirmed repeal takes an article out of the search, and can be taken back', repeal],
  ['a withdrawn text leaves the office', withdraw],
]
