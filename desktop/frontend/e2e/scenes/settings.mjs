// The settings and a reception on a telephone's screen.
import { equal } from 'node:assert/strict'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const narrow = { width: 390, height: 844 }

/** Plays a scene at 390 px, and gives it a check that nothing is wider than the screen. */
const onTelephone =
  (scene) =>
  async ({ box }) => {
    const { page } = box
    const wide = page.viewportSize()
    const fits = async (what) => {
      equal(
        await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth),
        0,
        `${what} is too wide`,
      )
      await accessible(page, what)
    }
    await page.setViewportSize(narrow)
    await scene(box, fits).finally(() => page.setViewportSize(wide))
  }

export const scenes = [
  [
    'on a telephone, office hours are found, changed from a later day, and deleted again',
    onTelephone(async ({ page, base }, fits) => {
      await page.goto(`${base}/settings`)
      await page.getByRole('button', { name: 'Xem thêm: Giờ làm việc' }).click()
      await page.getByRole('link', { name: /^Giờ làm việc Thứ Hai đến thứ Sáu/ }).waitFor()
      await fits('the settings')
      await page.getByRole('searchbox').fill('GIO lam')
      await page.keyboard.press('Enter')
      await page.getByLabel('Sáng từ').fill('7h')
      await page.getByLabel('Áp dụng từ ngày').fill('15/04/2099')
      await page.getByRole('button', { name: 'Lưu', exact: true }).click()
      const coming = page.getByText('Thứ Hai đến thứ Sáu, 7:00–11:30 và 13:30–17:00')
      await coming.waitFor()
      await fits('the office hours')
      await page.getByRole('button', { name: 'Xóa giờ làm việc từ ngày 15/04/2099' }).click()
      await coming.waitFor({ state: 'detached' })
    }),
  ],
  [
    'on a telephone, a citizen is received from the first page to the slip',
    onTelephone(async (box, fits) => {
      const { page, base } = box
      await page.goto(`${base}/today`)
      await page.locator('[data-task]').first().waitFor()
      await fits('the first page')
      await page
        .getByRole('button', { name: /^Tiếp nhận/ })
        .first()
        .click()
      await page.locator('input[name="procedure"]').fill('chung thuc chu ky')
      await page.locator('[role="option"][data-first]').first().click()
      await page.locator('input[name="person-name"]').fill('Lý Thị Điện Thoại')
      await page.locator('[data-due]:not([data-due=""])').waitFor()
      await fits('a reception')
      await page.getByRole('button', { name: /^Đủ giấy tờ bắt buộc/ }).click()
      const slip = page.waitForResponse((response) => response.url().includes('/slips/receipt'))
      await page.getByRole('button', { name: 'Lưu và in', exact: true }).click()
      const later = page.locator('[data-warnings]')
      await Promise.race([slip, later.waitFor()])
      if (await later.isVisible()) await page.getByRole('button', { name: 'Lưu và in', exact: true }).click()
      const { text } = await as.readSlip(box, (await (await slip).json()).html)
      equal(text.includes('Lý Thị Điện Thoại'), true, 'the slip names the citizen')
    }),
  ],
]
