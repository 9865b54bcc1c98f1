// Takes the manual's screenshots on the demo and on a new machine, in both languages. `make screenshots` runs it.
//
//   VUNGXA=bin/vungxa node e2e/screenshots.mjs DIR
import { spawn } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { launch } from './browser.mjs'
import { end, firstLine, startDemo } from './demo.mjs'

const folder = process.argv[2]
const applicant = { what: 'khai sinh', name: 'Nông Thị Thử', number: '004194000118', phone: '0912000118' }

/** Saves NAME.LANGUAGE.png once an element is there, without the tour's bar. */
async function shoot(page, name, ready) {
  await page.locator(ready).first().waitFor()
  await page
    .getByText(/^(Đang tải|Loading)…/)
    .first()
    .waitFor({ state: 'hidden' })
  await page
    .locator('aside:has(a[href*="/tour"])')
    .evaluateAll((bars) => bars.forEach((bar) => (bar.style.display = 'none')))
  await page.mouse.move(0, 0)
  const language = await page.locator('html').getAttribute('lang')
  await page.screenshot({ path: join(folder, `${name}.${language}.png`), animations: 'disabled' })
}

async function fillReception(page) {
  await page.locator('input[name="procedure"]').fill(applicant.what)
  await page.locator('[role="option"][data-first]').first().waitFor()
  await page.keyboard.press('Enter')
  await page.locator('input[name="person-name"]:focus').waitFor()
  for (const text of [applicant.name, applicant.number, applicant.phone]) {
    await page.keyboard.type(text)
    await page.keyboard.press('Tab')
  }
  await page.locator('input[value="TenMe"]').check()
}

async function dropPortalList(page) {
  const day = new Date(Date.now() - 86_400_000).toLocaleDateString('en-GB', { timeZone: 'Asia/Ho_Chi_Minh' })
  const inCode = day.split('/').toReversed().join('').slice(2)
  const rows = ['Chảo Thị Thử', 'Tẩn Văn Thử', 'Phàn Thị Mẫu', 'Lý Văn Mẫu'].map(
    (name, i) => `Z99.99-${inCode}-900${i};${name};Đăng ký kết hôn;${day};Đang xử lý`,
  )
  const text = ['Mã hồ sơ;Người nộp;Thủ tục;Ngày tiếp nhận;Tình trạng', ...rows, ''].join('\n')
  const file = { name: 'danh-sach.csv', mimeType: 'text/csv', buffer: Buffer.from(text) }
  await page.locator('main input[type="file"]').setInputFiles(file)
}

async function shootDemo(locale, tour) {
  const page = await newPage(locale)
  const open = (path) => page.goto(new URL(path, page.url()).href)
  const become = async (role) => {
    await page.goto(tour)
    const left = page.waitForURL((url) => url.pathname !== new URL(tour).pathname)
    await page.locator(`button[data-role="${role}"]`).click()
    await left
  }
  await page.goto(tour)
  if (locale === 'en-GB') await shoot(page, 'tour', '[data-link="province"][data-state="connected"]')

  await become('chairman')
  await shoot(page, 'morning', '[data-figure]')
  await open('/kpi')
  await shoot(page, 'overview', '[data-figure] [data-value]')
  await open('/hamlet-forms')
  await shoot(page, 'hamlet-forms', 'main tbody tr button')

  await become('province')
  await shoot(page, 'communes', 'a[href^="/offices/"]')

  await become('officer')
  await shoot(page, 'today', 'main tbody tr')
  const lists = { households: '/households', documents: '/c/documents', notices: '/hamlet-notices' }
  for (const [name, path] of Object.entries(lists)) {
    await open(path)
    await shoot(page, name, 'main :is(tbody tr, li)')
  }
  await open('/c/copies')
  await shoot(page, 'copies', 'main form input')
  await open('/cash')
  await shoot(page, 'cash', 'main h1')
  await open('/c/dossiers')
  await page.locator('main tbody tr a').first().click()
  await shoot(page, 'dossier', '[data-field="TenTTHC"]')
  await open('/portal/list')
  await dropPortalList(page)
  await shoot(page, 'portal-list', '[data-tab]')
  await open('/c/dossiers/new')
  await fillReception(page)
  await shoot(page, 'reception', '[data-due]:not([data-due=""])')
}

async function shootFirstStart(page) {
  const dir = await mkdtemp(join(tmpdir(), 'vungxa-screenshots-'))
  const flags = ['--dir', join(dir, 'office'), '--listen', '127.0.0.1:0', '--json']
  const child = spawn(process.env.VUNGXA, ['run', ...flags], { stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    await page.goto(JSON.parse(await firstLine(child, [])).setup)
    for (const language of ['English', 'Tiếng Việt']) {
      await page.getByRole('button', { name: language }).click()
      await shoot(page, 'setup', 'main input')
    }
  } finally {
    await end(child)
    await rm(dir, { recursive: true, force: true })
  }
}

const browser = await launch()
const newPage = (locale) => browser.newPage({ viewport: { width: 1366, height: 768 }, locale })
try {
  await shootFirstStart(await newPage('vi-VN'))
  for (const locale of ['vi-VN', 'en-GB']) {
    // Each language has its own demo, since the reception leaves a draft behind.
    const demo = await startDemo(process.env.VUNGXA, ['--tour', '--seed', '1'])
    await shootDemo(locale, demo.tour).finally(demo.stop)
  }
} finally {
  await browser.close()
}
