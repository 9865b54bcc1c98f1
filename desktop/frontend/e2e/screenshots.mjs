// Takes the manual's screenshots on the demo, in Vietnamese and in English. `make screenshots` runs it.
//
//   VUNGXA=bin/vungxa node e2e/screenshots.mjs DIR
import { join } from 'node:path'
import { launch } from './browser.mjs'
import { startDemo } from './demo.mjs'
import * as as from './officer.mjs'

const folder = process.argv[2]
const password = 'một câu dễ nhớ 2026'
const applicant = { what: 'khai sinh', name: 'Nông Thị Thử', number: '004194000118', phone: '0912000118' }

/** Saves NAME.vi.png and NAME.en.png, and leaves the page in Vietnamese. */
async function shoot(office, name) {
  const { page } = office
  for (const [language, next] of [
    ['vi', 'English'],
    ['en', 'Tiếng Việt'],
  ]) {
    await page.getByRole('menu').waitFor({ state: 'detached' })
    await page.locator('main').focus()
    await page.mouse.move(0, 0)
    await page.screenshot({ path: join(folder, `${name}.${language}.png`), animations: 'disabled' })
    await as.speak(office, next)
  }
}

/** Without a password, every page would show a reminder to set one. */
async function setPassword({ page }) {
  await page.getByRole('button', { name: 'Đặt mật khẩu' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.locator('input:focus').waitFor() // the dialog moves the focus a moment after it opens
  await dialog.getByLabel('Mật khẩu mới', { exact: true }).fill(password)
  await dialog.getByLabel('Nhập lại mật khẩu mới').fill(password)
  await dialog.getByRole('button', { name: 'Đặt mật khẩu' }).click()
  await dialog.waitFor({ state: 'detached' })
  await page.reload()
}

async function fillReception({ page }) {
  await page.locator('main h1').focus()
  await page.keyboard.press('n')
  await page.locator('input[name="procedure"]').fill(applicant.what)
  await page.locator('[role="option"][data-first]').first().waitFor()
  await page.keyboard.press('Enter')
  await page.locator('input[name="person-name"]:focus').waitFor()
  for (const text of [applicant.name, applicant.number, applicant.phone]) {
    await page.keyboard.type(text)
    await page.keyboard.press('Tab')
  }
  await page.locator('[data-due]:not([data-due=""])').waitFor()
  await page.getByText('Đang tải…').waitFor({ state: 'detached' }) // the fee
}

const demo = await startDemo(process.env.VUNGXA, ['--seed', '1'])
let browser
try {
  browser = await launch()
  const box = await as.openOffice(browser, demo.nodes.box)
  const { page } = box
  await as.signInByLink(box)
  await setPassword(box)
  await page.getByText('Mọi việc đã tới tỉnh.').waitFor({ timeout: 300_000 })

  await page.locator('main tbody tr').first().waitFor()
  await shoot(box, 'today')

  await as.toSection(box, 'Tổng quan')
  await page.locator('[data-figure] [data-value]').first().waitFor()
  await shoot(box, 'overview')

  await as.toSection(box, 'Hồ sơ')
  await fillReception(box)
  await shoot(box, 'reception')
} finally {
  await browser?.close()
  await demo.stop()
}
