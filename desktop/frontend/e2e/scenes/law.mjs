// A province adds a text of law, and an officer finds its article while her links are cut.
import { Buffer } from 'node:buffer'
import { join } from 'node:path'
import * as as from '../officer.mjs'

/** A made-up decision on ferries, which lacks its third article. */
const decision = join(import.meta.dirname, '../ferries.docx')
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
  await page.getByText('khoản 2 trong 2 khoản').first().waitFor()
  await page.getByRole('link', { name: 'Điều 2. Giá qua đò' }).click()
  await page.locator('[data-asked]').getByText('Trẻ em').waitFor()

  await page.goto(base)
  await page.locator('input[name="find"]').fill('Thời hạn giải quyết khiếu nại lần đầu là bao lâu?')
  await page.locator('[data-first]').getByText('Điều 4. Thời hạn giải quyết khiếu nại').waitFor()
  await page.keyboard.press('Enter')
  await page.getByRole('link', { name: '07/2026/MẪU' }).waitFor()
  await as.setLines(laptop, 'restore')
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
  ['a withdrawn text leaves the office', withdraw],
]
