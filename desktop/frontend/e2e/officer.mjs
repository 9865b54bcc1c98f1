// What an officer does on a page, in the page's own words.
import { join } from 'node:path'
import { shareClock } from './clock.mjs'

/** A page that remembers what must not happen: requests to other hosts, errors in the console. */
export async function openOffice(browser, node, screen = {}) {
  const context = await browser.newContext({
    viewport: { width: 1366, height: 768 },
    locale: 'vi-VN',
    timezoneId: 'America/New_York',
    ...screen,
  })
  await shareClock(context)
  await context.addInitScript(() => (globalThis.print = () => undefined)) // as a print dialog that stays open
  const page = await context.newPage()
  context.setDefaultTimeout(60_000)
  const faults = []
  const host = new URL(node.url).host
  page.on('request', (request) => {
    if (!request.url().startsWith('blob:') && new URL(request.url()).host !== host)
      faults.push(`request to ${request.url()}`)
  })
  page.on('console', (message) => {
    const { url } = message.location()
    // After a change, a page reloads a record and its links together. If it was deleted, it has no links any more.
    if (url.endsWith('/links') && message.text().includes('404')) return
    if (message.type() === 'error') faults.push(`console: ${message.text()} ${url}`)
  })
  page.on('pageerror', (error) => faults.push(`page: ${error.message}`))
  return { page, node, faults, base: node.url.replace(/\/$/, '') }
}

export async function signInByLink({ page, node }) {
  await page.goto(node.sign_in)
  await page.getByText('Bạn vào bằng mã một lần.').waitFor()
  if (page.url().includes('code')) throw new Error('the one-time code is still in the address bar')
}

/** How many may sign in at the machine. */
export const officers = async ({ page, base }) =>
  (await (await page.request.get(`${base}/api/v0/officers`)).json()).length

const storedSession = ({ page }) => page.evaluate(() => globalThis.sessionStorage.getItem('vungxa.session'))

export const sessionHeaders = async (office) => ({ 'X-Vungxa-Session': JSON.parse(await storedSession(office)).secret })

/** Opens a new browser profile with the session of `office`. */
export async function openBeside(office) {
  const desk = await openOffice(office.page.context().browser(), office.node)
  await desk.page.context().addCookies(await office.page.context().cookies())
  const session = await storedSession(office)
  await desk.page.addInitScript((value) => globalThis.sessionStorage.setItem('vungxa.session', value), session)
  return desk
}

/** With which the numbers begin that this machine gives; undefined: it has none. */
export async function digit({ page, base }) {
  const headers = await sessionHeaders({ page })
  const machines = await (await page.request.get(`${base}/api/v0/office/machines`, { headers })).json()
  return machines.find(({ self }) => self)?.digit
}

/** Signs out, and somebody else in by a code that they were told. */
export async function changeOfficer({ page }, code) {
  await page.getByRole('button', { name: 'Đổi người' }).click()
  await page.locator('input[name="code"]').fill(code)
  await page.keyboard.press('Enter')
  await page.getByText('Bạn vào bằng mã một lần.').waitFor()
}

/** The page in another language, by the officer's menu. */
export async function speak({ page }, language) {
  await page.locator('nav button[aria-haspopup="menu"]').click()
  await page.getByRole('button', { name: language }).click()
  await page.keyboard.press('Escape')
}

export const line = ({ page }, state) => page.locator(`a[data-line="${state}"]`)

/** Waits until `read` gives what `good` accepts; says what it last gave when it doesn't. */
export async function until(what, read, good, withinMs = 90_000) {
  const deadline = performance.now() + withinMs
  let last
  for (;;) {
    last = await read()
    if (good(last)) return last
    if (performance.now() > deadline)
      throw new Error(`${what}: still ${JSON.stringify(last)} after ${withinMs / 1000} s`)
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
}

/** How many records the list on the page has in all. */
export const total = async ({ page }) => Number(await page.locator('main [data-total]').getAttribute('data-total'))

// The period with which the overview opens may change at midnight, while a test runs. This one stays.
const theseWeeks = [-30, 2]
  .map((days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10))
  .join('..')

/** A figure of these weeks as a number; null where the page says that there is none. */
export async function figure(office, set, id) {
  const { page } = office
  if (!page.url().endsWith(theseWeeks)) await page.goto(`${office.base}/kpi?period=${theseWeeks}`)
  const text = await page.locator(`[data-figure="${set}.${id}"] [data-value]`).first().textContent()
  const digits = text.replace(/[^\d]/g, '')
  return digits === '' ? null : Number(digits)
}

export async function unsent({ page }) {
  return Number(await page.locator('a[data-unsent]').getAttribute('data-unsent'))
}

/** By the menu, or by what stands under "other registers". The settings are under the officer's name. */
export async function toSection({ page }, name) {
  const menu = page.getByRole('navigation', { name: 'Các mục' })
  await menu.and(page.locator('[aria-busy=false]')).waitFor()
  // An entry ends with a count whenever something waits there.
  const entry = menu.getByRole('link', { name: new RegExp(`^${name}( [\\d.,+]+( chờ| to see)?)?$`) })
  if ((await entry.count()) > 0) await entry.click()
  else if (name === 'Cài đặt') {
    await menu.getByRole('button', { name: /^Cán bộ:/ }).click()
    await page.getByRole('menuitem', { name }).click()
  } else {
    await menu.getByRole('link', { name: 'Sổ khác' }).click()
    await fromDirectory({ page }, name)
  }
  await page.getByRole('heading', { level: 1 }).waitFor()
}

/** Opens a page of the settings or a row of "other registers" by the search box. */
export async function fromDirectory({ page }, name) {
  await page
    .locator('main')
    .getByRole('searchbox', { name: /^(Tìm sổ|Tìm cài đặt)/ })
    .fill(name)
  await page.locator('main').getByRole('link', { name }).first().click()
}

/** Cuts or restores every line of this node. */
export async function setLines(office, action) {
  const { page } = office
  await toSection(office, 'Trình diễn')
  const buttons = page.locator(`main [data-action="${action}"]`)
  await page.locator('main [data-action]').first().waitFor()
  for (let left = await buttons.count(); left > 0; left--) {
    const before = await buttons.count()
    await buttons.first().click()
    await until(
      `lines to ${action}`,
      () => buttons.count(),
      (now) => now < before,
    )
  }
}

/** Cuts or restores the line of this node to the peers in one role. */
export async function setLineTo(office, role, action) {
  await toSection(office, 'Trình diễn')
  await office.page.locator(`main [data-role="${role}"] [data-action="${action}"]`).click()
  await office.page.locator(`main [data-role="${role}"] [data-action="${action}"]`).waitFor({ state: 'detached' })
}

/** Changes what the page gets for a path, whether it asks alone or with other reads. Returns how to end that. */
export async function changeAnswers({ page }, path, change) {
  const requests = new RegExp(`/api/v0/(${path}|reads)$`)
  const changed = (json) => JSON.stringify(change(JSON.parse(json)))
  await page.route(requests, async (route) => {
    const index = route
      .request()
      .postDataJSON()
      ?.reads.findIndex((read) => read.path === `/api/v0/${path}`)
    if (index === -1) return route.continue()
    const response = await route.fetch()
    const answer = index === undefined ? /^.+/ : new RegExp(`(?<=event: ${index} 200\ndata: ).+`)
    await route.fulfill({ response, body: (await response.text()).replace(answer, changed) })
  })
  return () => page.unroute(requests)
}

/** Has the page believe that the node's clock is some days further; returns how to end that. */
export async function daysLater({ page }, days) {
  const end = await changeAnswers({ page }, 'node', (node) => ({ ...node, now_ms: node.now_ms + days * 86_400_000 }))
  await page.reload()
  return end
}

export async function search({ page }, text) {
  await page.getByRole('searchbox', { name: 'Tìm kiếm' }).fill(text)
  await page.keyboard.press('Enter')
}

/** Adds the filter that a list offers under this name, such as "Quá hạn". */
export async function filter({ page }, name) {
  await page.getByRole('search').getByRole('button', { name: 'Lọc', exact: true }).click()
  await page.getByRole('dialog').getByRole('combobox').fill(name)
  await page.getByRole('option', { name, exact: true }).click()
}

/** Chooses a list's view or its order. */
export async function view({ page }, name) {
  await page.locator('[data-views]').click()
  await page.getByRole('menuitemradio', { name, exact: true }).click()
}

export async function openImport({ page }) {
  await page.getByRole('button', { name: 'In, Excel' }).click()
  await page.getByRole('menuitem', { name: 'Nhập từ Excel' }).click()
}

export async function openRecord({ page, base }, path) {
  await page.goto(base + path)
  await page.locator('main dl').first().waitFor()
}

/** A reception by the keyboard alone, from the list to the printed slip: the slip, and how many keys were pressed beyond what the citizen said. */
export async function receive({ page }, { what, name, number = '', phone = '' }) {
  let keys = 0
  const press = async (key) => {
    keys++
    await page.keyboard.press(key)
  }
  await page.locator('main h1').focus()
  await press('n')
  await page.locator('input[name="procedure"]:focus').waitFor()
  await page.keyboard.type(what)
  keys += what.length
  await press('Enter')
  await page.locator('input[name="person-name"]:focus').waitFor()
  for (const said of [name, number, phone]) {
    await page.keyboard.type(said)
    await press('Tab')
  }
  await page.locator('[data-due]:not([data-due=""])').waitFor()
  const slip = page.waitForResponse((response) => response.url().includes('/slips/receipt'))
  await press('F4') // all required papers are here
  await press('Control+Enter')
  // What the procedure has to know is asked for once; the same keys leave it for later.
  const later = page.locator('[data-warnings]')
  await Promise.race([slip, later.waitFor()])
  if (await later.isVisible()) await press('Control+Enter')
  const { html } = await (await slip).json()
  await page.getByRole('heading', { level: 1, name }).waitFor()
  return { html, keys }
}

/** The number of the open dossier, as its heading has it. */
export async function shownNumber({ page }) {
  const number = /\S+-\d{6}-\d{4}/
  return number.exec(await page.locator('main p', { hasText: number }).first().innerText())[0]
}

/** What stands on a slip, and what its QR code says. */
export async function readSlip({ page }, html) {
  const sheet = await page.context().newPage()
  await sheet.setContent(html)
  const text = await sheet.locator('body').innerText()
  const picture = (await sheet.locator('svg, img').first().screenshot()).toString('base64')
  await sheet.setContent('')
  await sheet.addScriptTag({ path: join(import.meta.dirname, '../node_modules/jsqr/dist/jsQR.js') })
  const code = await sheet.evaluate(async (png) => {
    const image = new globalThis.Image()
    image.src = `data:image/png;base64,${png}`
    await image.decode()
    const canvas = new globalThis.OffscreenCanvas(image.width + 40, image.height + 40)
    const context = canvas.getContext('2d')
    context.fillStyle = 'white'
    context.fillRect(0, 0, canvas.width, canvas.height)
    context.drawImage(image, 20, 20)
    const { data, width, height } = context.getImageData(0, 0, canvas.width, canvas.height)
    return globalThis.jsQR(data, width, height)?.data ?? null
  }, picture)
  await sheet.close()
  return { text, code }
}

/** Takes a step with the record on the page; `said` are the fields that it asks for. */
export async function takeStep({ page }, step, said = {}) {
  const button = page.locator(`[data-move="${step}"]`)
  await button.or(page.locator('[data-more-steps]')).first().waitFor()
  if ((await button.count()) === 0) {
    await page.locator('[data-more-steps]').click()
    await page.getByRole('menu').waitFor()
  }
  if ((await button.count()) === 0) await page.locator('[data-rare-steps]').click()
  await button.click()
  const dialog = page.locator(`form[data-step="${step}"]`)
  if (Object.keys(said).length > 0) await dialog.waitFor()
  for (const [field, text] of Object.entries(said)) {
    await dialog.locator(`#field-${field}`).fill(text)
    await dialog.locator(`#field-${field}`).press('Tab')
  }
  if ((await dialog.count()) > 0) await dialog.locator('button[type="submit"]').click()
  await dialog.waitFor({ state: 'detached' })
}

/** The id that ends a record's address. */
export const idOf = (path) => path.split('/').at(-1)

/** Opens the record on the page in further tabs, until there are as many as that. */
export async function openTabs({ page }, count) {
  const tabs = () => page.context().pages()
  await page.evaluate((more) => {
    while (more-- > 0) document.defaultView.open(document.URL)
  }, count - tabs().length)
  await until(
    'tabs',
    () => tabs().length,
    (n) => n === count,
  )
  for (const tab of tabs()) await tab.locator('main dl').first().waitFor()
  return tabs()
}

export async function openInbox({ page }) {
  await page.locator('main').focus()
  await page.keyboard.press('i')
  await page.getByRole('heading', { level: 1, name: 'Hôm nay' }).waitFor()
}

export async function openHistory({ page }) {
  await page.locator('main h1').focus()
  await page.keyboard.press('h')
  await page.locator('[data-history="true"] [data-save]').first().waitFor()
}

/** Deletes the record on the page by keys alone: asked once, and Enter alone keeps it. */
export async function deleteRecord({ page }) {
  await page.locator('main h1').focus()
  await page.keyboard.press('Delete')
  const dialog = page.getByRole('dialog', { name: 'Xóa mục này?' })
  await dialog.getByRole('button', { name: 'Hủy' }).and(page.locator(':focus')).waitFor()
  await page.keyboard.press('Shift+Tab')
  await page.keyboard.press('Enter')
  await dialog.waitFor({ state: 'detached' })
  await page.locator('main [data-deleted]').waitFor()
}

export const tickOfRecord = ({ page }) => page.locator('main section[data-tick]').getAttribute('data-tick')

export const input = ({ page }, label) =>
  page.locator('form').getByLabel(label, { exact: true }).and(page.locator('input, textarea'))

/** Changes one field of the record on the page and saves by the keyboard. */
export async function editField(office, label, text) {
  const { page } = office
  await page.locator('main h1').focus()
  await page.keyboard.press('e')
  await page.locator('main form :focus').waitFor() // The form places the focus just after it is drawn.
  await input(office, label).fill(text)
  await page.keyboard.press('Control+Enter')
  await page.locator('main form').waitFor({ state: 'detached' })
  await page.getByText('Đã lưu trên máy này.').waitFor()
}

/** Returns the date in so many days, as an officer types it. */
export const dayFromNow = (days) =>
  new Date(Date.now() + days * 86_400_000).toLocaleDateString('en-GB', { timeZone: 'Asia/Ho_Chi_Minh' })

/** Calls the API in the page's session, for what a test only sets up. */
export async function post({ page, base }, path, data, method = 'POST') {
  const secret = await page.evaluate(() => JSON.parse(globalThis.sessionStorage.getItem('vungxa.session')).secret)
  const answer = await page.request.fetch(`${base}/api/v0/${path}`, {
    method,
    headers: { 'X-Vungxa-Session': secret },
    data,
  })
  if (!answer.ok()) throw new Error(`${path}: ${await answer.text()}`)
  return answer.json()
}
