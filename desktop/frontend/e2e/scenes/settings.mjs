// Changing a setting, and the settings and a reception on a telephone's screen.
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
    'a fee is changed from a later day where it is read, and the change is taken back',
    async ({ box: { page, base } }) => {
      await page.goto(`${base}/c/copy_fees`)
      const current = page.getByRole('row', { name: /^Mỗi trang, trang 1 và 2 / }).first()
      await current.getByText('2.000 đồng').waitFor()
      await accessible(page, 'the fees in force')
      await current.getByRole('button', { name: /^Đổi/ }).click()
      await page.getByLabel('Mỗi trang, trang 1 và 2').and(page.locator(':focus')).fill('3000')
      await page.getByLabel('Áp dụng từ ngày').fill('15/04/2099')
      await page.getByRole('textbox', { name: 'Căn cứ' }).fill('Quyết định thử')
      await accessible(page, 'changing a fee')
      await page.keyboard.press('Enter')
      const coming = page.getByRole('row', { name: /3\.000 đồng Cơ quan đặt từ 15\/04\/2099/ })
      await coming.waitFor()
      await current.getByText('2.000 đồng').waitFor()
      await coming.getByRole('button', { name: /^Bỏ/ }).click()
      await page.getByRole('dialog').getByRole('button', { name: 'Bỏ', exact: true }).click()
      await page.getByRole('heading', { name: 'Sắp áp dụng' }).waitFor({ state: 'detached' })
    },
  ],
  [
    'the province begins a rule from the term that is in force, and returns there',
    async ({ province: { page, base } }) => {
      await page.goto(`${base}/settings/terms`)
      await page.getByRole('button', { name: 'Đổi: Nhiệm vụ' }).first().click()
      await page.getByRole('heading', { name: 'Thêm quy định: Thời hạn của các sổ' }).waitFor()
      equal(await page.getByLabel('Xong trong', { exact: true }).inputValue(), '40')
      await page.getByRole('button', { name: 'Hủy' }).click()
      await page.getByRole('row', { name: /^Nhiệm vụ 40 giờ làm việc Mặc định/ }).waitFor()
    },
  ],
  [
    'on a telephone, office hours are found, changed from a later day, and deleted again',
    onTelephone(async ({ page, base }, fits) => {
      await page.goto(`${base}/settings`)
      await page.getByRole('link', { name: 'Ngày nghỉ, giờ làm' }).waitFor()
      await fits('the settings')
      await page.getByRole('searchbox').fill('GIO lam')
      await page.keyboard.press('Enter')
      await page.getByRole('row', { name: /^Thứ Hai đến thứ Sáu.* Mặc định$/ }).waitFor()
      await page.getByRole('button', { name: 'Đổi giờ làm việc' }).click()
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
