// A visitor who has only the link of `make run` takes the tour, in each language, and types what it tells her to.
// The test of every page needs the same demo. It runs first, and changes no record. `make tour` runs both.
import { deepEqual, equal, ok } from 'node:assert/strict'
import { join } from 'node:path'
import { accessible } from './accessible.mjs'
import { launch } from './browser.mjs'
import { shareClock } from './clock.mjs'
import { startDemo } from './demo.mjs'
import { checkPages } from './pages.mjs'
import { binary } from './runner.mjs'

const words = {
  en: {
    birth: 'Birth registration',
    sendBack: 'Send back',
    next: 'Next',
    finish: 'Finish',
    data: /figures/,
    directive: 'Trả kết quả hồ sơ đúng hẹn',
  },
  vi: {
    birth: 'đăng ký khai sinh',
    sendBack: /^Trả lại/,
    next: 'Tiếp',
    finish: 'Kết thúc',
    data: /Số liệu/,
    nothingNew: 'Các thôn chưa có số nào mới.',
    directive: 'Clear the overdue dossiers', // The English tour has issued it.
  },
}

async function fillAndSave({ page, text }, input) {
  await input.pressSequentially(text)
  await page.keyboard.press('Control+Enter')
  await page.getByRole('heading', { level: 1, name: text }).waitFor()
}

async function rename(visit) {
  const input = visit.page.locator('#field-ChuHoSo')
  ok(!visit.names.includes(await input.inputValue()), "the other machine's edit has arrived without a connection")
  await fillAndSave(visit, input)
  visit.names.push(visit.text)
}

const stops = {
  async receive({ page, text, say }) {
    await page.locator('input[name="find"]').fill(text)
    await page.getByRole('option', { name: say.birth }).filter({ hasText: '1.001193' }).click()
    await page.locator('[data-due]:not([data-due=""])').waitFor()
    await page.locator('input[name="person-name"]').fill(`Lan ${say.next}`)
    await page.keyboard.press('F4')
    await page.keyboard.press('Control+Enter')
    await page.locator('[data-warnings]').waitFor()
    await page.keyboard.press('Control+Enter')
    await page.getByRole('heading', { level: 1, name: `Lan ${say.next}` }).waitFor()
  },
  async laptop(visit) {
    await visit.page.getByText(/connection was cut|Đã cắt mạng từ/).waitFor()
    equal(
      await visit.page.getByText(/not yet at the province: |\d+ việc đã lưu ở đây, chưa tới tỉnh/).count(),
      0,
      'saves wait that she has not made',
    )
    await rename(visit)
  },
  async box(visit) {
    await visit.page.context().clearCookies() // A restart of the demo ends her session too.
    await visit.page.reload()
    await visit.page.getByRole('link', { name: /^(Return to the tour|Trở lại phần tham quan)$/ }).click()
    await rename(visit)
  },
  async merge({ page, names }) {
    const row = (name) => page.locator('[data-conflict-of="ChuHoSo"] tbody tr', { hasText: name })
    await row(names[1]).waitFor()
    await row(names[0]).getByRole('button').click()
    await row(names[0]).waitFor({ state: 'detached' })
    await page.getByRole('heading', { level: 1, name: names[0] }).waitFor()
  },
  async people({ page, text }) {
    await page.locator('main tbody tr').first().waitFor()
    await page.keyboard.press('/')
    await page.locator('input[type="search"]:focus').fill(text)
    await page.locator('main a[data-row]', { hasText: 'Thào A Dơ' }).first().waitFor()
  },
  async hamlet({ page, text }) {
    const [phone] = await Promise.all([page.waitForEvent('popup'), page.locator('aside[data-stop] button').click()])
    await phone.getByRole('button', { name: 'Tiếp tục' }).click()
    await phone.getByRole('button', { name: 'Thiệt hại do thiên tai' }).click()
    await phone.getByLabel('Chủ hộ').fill(text)
    await phone.getByLabel('Ngày xảy ra').fill(new Date().toLocaleDateString('sv', { timeZone: 'Asia/Ho_Chi_Minh' }))
    await phone.getByRole('button', { name: 'Lưu phiếu' }).click()
    await page.locator('main').getByText(text).first().waitFor()
    await phone.close()
  },
  request: ({ page }) => page.getByRole('heading', { level: 1, name: 'Gia súc chết rét' }).waitFor(),
  async answer({ page, text }) {
    const [phone] = await Promise.all([page.waitForEvent('popup'), page.locator('aside[data-stop] button').click()])
    await phone.getByRole('button', { name: /^Gia súc chết rét/ }).click()
    await phone.getByLabel(/^Trâu chết/).fill(text)
    await phone.getByLabel(/^Bò chết/).fill('2')
    await phone.getByRole('button', { name: 'Gửi xã' }).click()
    await phone.getByText('Xã đã nhận').waitFor()
    await page.getByRole('row', { name: /^8 (trên|of) 10.*≥\s18.*≥\s8/ }).waitFor()
    await phone.close()
  },
  async fill({ page, say }) {
    // The second tour's phone has said the same as the first, so the hamlet still counts once.
    if (say.nothingNew) return page.getByText(say.nothingNew).waitFor()
    const confirm = async () => {
      await page.getByRole('dialog').locator('button[type="submit"]').click()
      await page.getByRole('dialog').waitFor({ state: 'detached' })
    }
    await confirm()
    await page.locator('[data-page-actions] button').last().click()
    await confirm()
  },
  total: ({ page }) => page.getByRole('row', { name: /Tổng số.*≥\s26/ }).waitFor(),
  async morning({ page, text, say }) {
    await page.locator('[data-finding="Đất đai"]').first().waitFor()
    await page.getByRole('link', { name: say.directive }).waitFor()
    await page.getByRole('button', { name: say.sendBack }).first().click()
    const dialog = page.getByRole('dialog')
    await dialog.getByRole('textbox').first().fill(text)
    await dialog.locator('button[type="submit"]').click()
    await dialog.waitFor({ state: 'detached' })
  },
  async communes({ page, text }) {
    await page.locator('main input').first().fill(text)
    await page.locator('main a[href="/offices/01290"]').first().click()
    await page.getByText('Máy chính của xã').first().waitFor()
  },
  register: (visit) => fillAndSave(visit, visit.page.getByRole('textbox', { name: 'Chủ hộ' })),
  async centre({ page, text }) {
    await page.locator('tr[data-commune="04"]').waitFor()
    await page.keyboard.press('/')
    await page.keyboard.type(text)
    await page.getByRole('listbox').getByRole('option').first().click()
    await page.waitForURL(/\/figures\/dossiers\.overdue/)
  },
  async direct({ page, text, names }) {
    await page.getByRole('button', { name: /^(Ra chỉ đạo|Issue a directive)$/ }).click()
    const dialog = page.getByRole('dialog')
    await dialog.locator('textarea').fill(text)
    await dialog.locator('input').first().fill('Chủ tịch UBND')
    await dialog.locator('button[type="submit"]').click()
    await page.getByRole('row', { name: /Cao Bằng.*(chờ chuyển|waits to be)/ }).waitFor()
    names.push(text)
  },
  async pass({ page, text, names }) {
    await page
      .getByRole('row', { name: names.at(-1) })
      .getByRole('button')
      .click()
    const dialog = page.getByRole('dialog')
    await dialog.locator('input').first().fill(text)
    await page.getByRole('option', { name: 'Bảo Lâm' }).click()
    await page.keyboard.press('Control+Enter')
    await dialog.waitFor({ state: 'detached' })
  },
  async acknowledge({ page, names }) {
    await page.getByRole('link', { name: names.at(-1) }).click()
    await page.getByRole('heading', { level: 1, name: /trung ương|centre/ }).waitFor()
    const button = page.getByRole('button', { name: /^(Xác nhận đã nhận|Acknowledge)/ })
    await button.click()
    await button.waitFor({ state: 'detached' })
  },
  async follow({ page, names }) {
    await page.getByRole('link', { name: names.at(-1) }).click()
    await page.getByRole('row', { name: /Cao Bằng.*1 (trên|of) 1/ }).waitFor()
    await page.getByRole('row', { name: /Lai Châu.*(chờ chuyển|waits to be)/ }).waitFor()
  },
}

async function look(page, language, name) {
  equal(await page.locator('html').getAttribute('lang'), language, name)
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `tour-${language}-${name}.png`) })
}

async function takeTour(page, language) {
  const [say, names] = [words[language], []]
  await page.reload()
  await page.locator('[data-stop="receive"]').waitFor()
  await look(page, language, 'start')
  await accessible(page, "the tour's page")
  await page.locator('[data-stop="receive"] button').click()
  for (const [id, act] of Object.entries(stops)) {
    const bar = page.locator(`aside[data-stop="${id}"]`)
    await bar.waitFor()
    const [text] = await bar.locator('samp').allInnerTexts()
    await act({ page, text, say, names }).finally(() => look(page, language, id))
    await bar.getByRole('link', { name: id === 'follow' ? say.finish : say.next, exact: true }).click()
  }
  await page.locator('[data-stop="centre"] [data-done="true"]').waitFor()
  equal(await page.locator('[data-done="true"]').count(), 8, 'steps that are marked as done')
  const opening = page.waitForRequest(/[?&]m=/)
  await page.locator('button[data-role="citizen"]').click()
  const lookup = new URL((await opening).url())
  const code = lookup.searchParams.get('m')
  await page.getByText('Xã Bảo Lâm').first().waitFor()
  await page.goto(`${lookup.origin}/?lang=${language}`)
  await page.getByRole('link', { name: say.data }).waitFor()
  await page.getByRole('textbox').fill(code)
  await page.keyboard.press('Enter')
  await page.getByText('Xã Bảo Lâm').first().waitFor()
  await look(page, language, 'citizen')
}

/** She cuts every link, saves on the laptop, and restores the links one by one. */
async function followSave(page) {
  const says = (name, text) => page.locator(`[data-machine="${name}"]`).getByText(text).waitFor()
  const press = async (name, state) => {
    await page.locator(`[data-link="${name}"] button`).press('Enter')
    await page.locator(`[data-link="${name}"][data-state="${state}"]`).waitFor()
  }
  await says('laptop', 'The province has it all')
  await says('province', /^[1-9]\d* needs? attention/)
  for (const name of ['laptop', 'box', 'province']) await press(name, 'cut')
  await says('centre', '2 provinces connected')
  await page.locator('button[data-role="officer"]').click()
  await stops.receive({ page, text: 'birth registration', say: { ...words.en, next: 'Offline' } })
  await page.getByRole('link', { name: 'Roles and steps' }).click()
  await says('laptop', /saves wait here/)
  await look(page, 'en', 'cut')
  await accessible(page, "the tour's page with cut links")
  await press('laptop', 'connected')
  await says('box', /saves wait here/)
  await press('box', 'connected')
  await says('laptop', /saves have arrived/)
  await press('province', 'connected')
  await says('centre', '3 provinces connected')
}

/** A language that she chooses goes with her to every node, whatever her browser prefers. */
async function tryRoles(page) {
  await page.getByRole('button', { name: 'English' }).click()
  const firstPages = {
    officer: 'input[name="find"]',
    chairman: '[data-figure="dossiers.punctual"] [data-state="known"]',
    province: 'a[href^="/offices/"]',
    centre: 'a[href="/offices/04"]',
  }
  for (const [role, content] of Object.entries(firstPages)) {
    await page.locator(`button[data-role="${role}"]`).click()
    await page.locator(content).first().waitFor()
    await look(page, 'en', `as-${role}`)
    if (role === 'chairman') {
      await page.locator('[data-finding="Đất đai"]').getByRole('button', { name: 'Issue a directive' }).click()
      await page
        .getByRole('dialog')
        .getByText(/^Đính chính/)
        .first()
        .waitFor()
      await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click()
      await page.locator('[data-finding="Đất đai"] a').first().click()
      await page.locator('[data-parts="named"]', { hasText: 'Đất đai' }).waitFor()
      await page.locator('[data-task]').first().waitFor()
      await page.locator('[data-large]').waitFor()
      await look(page, 'en', 'finding')
    }
    if (role === 'province') {
      await page.getByRole('link', { name: 'Overview', exact: true }).click()
      await page.getByRole('region', { name: 'Communes compared' }).locator('[data-commune]').first().waitFor()
      await look(page, 'en', 'ranking')
    }
    await page.getByRole('link', { name: 'Roles and steps' }).click()
  }
  await page.locator('button[data-role="citizen"]').click()
  await page.getByText('It is being worked on.').waitFor()
}

async function visit(browser, link, locale, play) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, locale })
  try {
    context.setDefaultTimeout(60_000)
    await shareClock(context)
    await context.addInitScript(() => (globalThis.print = () => undefined))
    const page = await context.newPage()
    const faults = []
    page.on('pageerror', (error) => faults.push(error.message))
    await page.goto(link)
    await play(page)
    deepEqual(faults, [])
  } finally {
    await context.close()
  }
}

const { tour, stop } = await startDemo(binary, ['--tour'])
let browser
try {
  browser = await launch()
  console.log('1..2')
  await checkPages(browser, tour)
  console.log('ok 1 - each kind of page fits a laptop')
  await visit(browser, tour, 'en-GB', (page) => takeTour(page, 'en'))
  await visit(browser, tour, 'vi-VN', (page) => takeTour(page, 'vi'))
  await visit(browser, tour, 'vi-VN', tryRoles)
  await visit(browser, tour, 'en-GB', followSave)
  await visit(browser, tour.slice(0, -1), 'fr-FR', (page) => page.getByText('open the whole link').waitFor())
  console.log('ok 2 - a visitor takes the tour and tries each role')
} finally {
  await browser?.close()
  await stop()
}
