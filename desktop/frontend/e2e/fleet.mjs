// A province of 120 communes in a real browser: what its first page says, and how fast.
//
//   VUNGXA=bin/vungxa [PICTURES=DIR] [TIMES=100] node e2e/fleet.mjs
import { equal, ok } from 'node:assert/strict'
import { accessible } from './accessible.mjs'
import { atProvince } from './browser.mjs'
import * as as from './officer.mjs'

const times = Number(process.env.TIMES ?? 100)
const password = 'một câu dễ nhớ 2026'

const rows = (page, hasText) => page.getByRole('row').filter({ hasText })

const scenes = [
  [
    'a valley without power has one reason; a storm has its own',
    async ({ page }) => {
      await page.getByRole('button', { name: /^Đã rõ lý do/ }).click()
      equal(await rows(page, 'Khá chắc mất điện').count(), 9)
      equal(await rows(page, /Bão lũ, tới/).count(), 4)
      await accessible(page, 'communes')
    },
  ],
  [
    'the tiles don’t overlap, and an arrow key leads to the south',
    async ({ page }) => {
      const tiles = page.locator('a[data-heap]')
      await tiles.first().focus()
      const boxes = await tiles.evaluateAll((all) => all.map((tile) => tile.getBoundingClientRect().toJSON()))
      equal(boxes.length, 120)
      const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
      for (const box of boxes) equal(boxes.filter((other) => overlap(box, other)).length, 1)
      await page.keyboard.press('ArrowDown')
      ok((await page.locator('a[data-heap]:focus').boundingBox()).y > (await tiles.first().boundingBox()).y)
    },
  ],
  [
    'a row opens the explanation, which leads to all nine offices',
    async ({ page }) => {
      await rows(page, 'Khá chắc mất điện').first().getByRole('link').click()
      await page
        .getByText(/chung đường điện Lộ 371/)
        .getByRole('link', { name: '9 xã' })
        .click()
      await page.getByText('Tìm thấy 9 xã').waitFor()
    },
  ],
  [
    'a version that breaks two offices',
    async ({ page }) => equal(await rows(page, 'Mất liên lạc sau bản v1.5.0').count(), 2),
  ],
  ['a disk that fills', ({ page }) => rows(page, /Ổ đĩa sẽ đầy sau \d+ ngày/).waitFor()],
  [
    'a clock in 1970 spoils no date',
    async ({ page }) => {
      await rows(page, 'Đồng hồ sai, có thể hết pin').getByRole('link').first().click()
      await page.getByText('Đồng hồ chỉ năm 1970').waitFor()
      await page
        .getByText(/sao lưu \d\d\/\d\d\/20/)
        .first()
        .waitFor()
      equal(await page.getByText(/\/19(69|70)/).count(), 0)
    },
  ],
  [
    'a commune that always speaks on Fridays is expected only then',
    async ({ page, base }, { offices }) => {
      await page.goto(`${base}/offices/${offices.find(({ expected }) => expected.note.includes('thứ Sáu')).code}`)
      await page.getByText(/^Thường kết nối thứ Sáu/).waitFor()
      equal(await page.getByText(/trễ lịch|mất liên lạc/i).count(), 0)
      await page.getByRole('button', { name: 'Sửa', exact: true }).click()
      equal(await page.getByRole('checkbox', { checked: true }).getAttribute('aria-label'), 'thứ Sáu')
    },
  ],
  [
    'the overview counts coverage as this page judges the communes, and ranks them',
    async ({ page, base }, { offices }) => {
      await page.getByRole('navigation').getByRole('link', { name: 'Tổng quan' }).click()
      await page.getByRole('region', { name: 'So sánh các xã' }).locator('[data-commune]').nth(119).waitFor()
      await accessible(page, 'ranking')
      await page.locator('[data-coverage] [data-caveats]').click()
      await page.getByRole('dialog').getByText('Các xã chưa đủ số liệu').click()
      const links = page.getByRole('dialog').locator('a[data-row]')
      await links.first().waitFor()
      const gaps = await links.evaluateAll((all) => all.map((link) => link.dataset.row))
      for (const { code, name, state, unsent, needs } of offices) {
        if (['late', 'explained', 'silent'].includes(state)) ok(gaps.includes(code), `${name} is ${state}`)
        if (state === 'well' && unsent + needs.length === 0) ok(!gaps.includes(code), `${name} is well`)
      }
      await page.keyboard.press('Escape')
      for (const code of gaps) await page.locator(`[data-commune="${code}"][data-tone="muted"]`).waitFor()
      await page.getByText(`Có số liệu: ${120 - gaps.length} trên 120 xã`, { exact: true }).waitFor()
      await page.goto(`${base}/roadmap`)
      for (const phase of [1, 2, 3, 4])
        await page
          .locator('[data-phases] tr', { hasText: `${phase} · ` })
          .locator('[data-column="communes"]', { hasText: /^[1-9]/ })
          .waitFor()
    },
  ],
  [
    'a commune’s list has its overdue work and unusual facts, with a reminder and a mark',
    async ({ page }) => {
      await rows(page, '1 việc khẩn đã quá hạn').getByRole('link').first().click()
      const item = (kind) => page.locator(`[data-attention] [data-kind="${kind}"]`)
      await item('own-days-off').waitFor()
      await accessible(page, 'attention')
      await item('directive-overdue').getByRole('button', { name: 'Nhắc' }).click()
      await item('directive-overdue')
        .getByText(/đã nhắc \d/)
        .waitFor()
      await item('many-deleted').getByRole('button', { name: 'Đã xem' }).click()
      await item('many-deleted').waitFor({ state: 'detached' })
    },
  ],
  [
    'a stolen box is cut off by its one button',
    async ({ page }) => {
      await rows(page, 'Máy báo mất vẫn kết nối').getByRole('button', { name: 'Cắt khỏi tỉnh' }).click()
      await page.locator('input[name="reason"]').fill('Bị trộm')
      await page.locator('input[name="password"]').fill(password)
      await page.keyboard.press('Enter')
      await page
        .getByRole('dialog')
        .getByText(/^Đã cắt/)
        .waitFor()
      await page.getByText(/máy báo mất/i).waitFor({ state: 'detached' })
    },
  ],
  [
    'the office that runs is connected',
    async ({ page }) => {
      await page.getByLabel('Tìm xã').fill('đang kết nối')
      await page.getByText('Tìm thấy 1 xã').waitFor()
    },
  ],
  ['the page with 120 communes', ({ page }) => measure(page)],
  // No province is that large, so the browser gets the 120 repeated. BenchmarkOffices has the server's part.
  [
    'the page with 3,321 communes',
    async ({ page }, answer) => {
      const offices = Array.from({ length: 3321 }, (_, n) => ({
        ...answer.offices[n % 120],
        ...(n < 120 ? {} : { code: String(90_000 + n) }),
      }))
      await as.changeAnswers({ page }, 'province/offices', () => ({ ...answer, offices }))
      await measure(page)
    },
  ],
]

/** From a reload to the frame after the tiles are there. */
async function measure(page) {
  const took = []
  for (let n = 0; n < times; n++) {
    await page.reload({ waitUntil: 'commit' })
    const shown = await page.waitForFunction(
      () =>
        globalThis.document.querySelector('a[data-heap]') &&
        new Promise((resolve) => setTimeout(() => resolve(performance.now()))),
    )
    took.push(Math.round(await shown.jsonValue()))
  }
  took.sort((a, b) => a - b)
  console.log(
    `# ${times} loads: best ${took[0]} ms, p50 ${took[times >> 1]} ms, p99 ${took[Math.ceil(times * 0.99) - 1]} ms`,
  )
}

await atProvince(['--communes', '120'], async (province, scene) => {
  const { page, base } = province
  await as.signInByLink(province)
  const answer = await as.post(province, 'province/offices', undefined, 'GET')
  await page.getByRole('button', { name: 'Đặt mật khẩu' }).click()
  await page.getByLabel('Mật khẩu mới', { exact: true }).fill(password)
  await page.getByLabel('Nhập lại mật khẩu mới').fill(password)
  await page.keyboard.press('Enter')
  await page.getByText('Đã đặt mật khẩu.').waitFor()
  for (const [name, run] of scenes) {
    await page.goto(base)
    await page.locator('a[data-heap]').first().waitFor()
    await scene(name, () => run(province, answer))
  }
})
