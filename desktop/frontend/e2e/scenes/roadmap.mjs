// The roadmap of the demo's one commune. ../roadmap.mjs has a province with waves.
import { toSection } from '../officer.mjs'

export const scenes = [
  [
    'the province notes trained officers on the roadmap, and the office sees its phase',
    async ({ province, box }) => {
      const { page } = province
      await toSection(province, 'Lộ trình')
      const row = page.locator('[data-commune="01290"]')
      await row.getByText(/^Cán bộ đã tập huấn: 0/).waitFor()
      await row.getByRole('button', { name: /^Sửa:/ }).click()
      await page.getByLabel('Số cán bộ đã tập huấn').fill('3')
      await page.keyboard.press('Enter')
      await row.getByText(/^Cán bộ đã tập huấn/).waitFor({ state: 'detached' })
      await box.page.goto(`${box.base}/roadmap`)
      await box.page.getByText(/^Xã đang ở đây/).waitFor()
      await box.page
        .getByRole('link', { name: /^Hồ sơ/ })
        .first()
        .click()
    },
  ],
]
