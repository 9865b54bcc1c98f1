// A token is made in the settings, used by a program, and revoked; and the API describes itself.
import assert from 'node:assert/strict'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

export const scenes = [
  [
    'a program reads changes by a token from the settings, until that is revoked',
    async ({ box }) => {
      const { page } = box
      await as.toSection(box, 'Cài đặt')
      await as.fromDirectory(box, 'Phần mềm khác')
      await page.getByRole('button', { name: 'Cấp mã truy cập' }).click()
      await page.getByRole('textbox', { name: 'Tên phần mềm' }).fill('tong-dai')
      await page.getByRole('checkbox', { name: /^Phản ánh/ }).check()
      await accessible(page, 'a new token')
      await page.keyboard.press('Enter')
      const headers = {
        Authorization: `Bearer ${await page.getByLabel('Mã của tong-dai', { exact: true }).inputValue()}`,
      }
      const changes = () => globalThis.fetch(`${box.node.url}api/v0/changes?limit=1`, { headers })
      assert.equal((await (await changes()).json()).changes[0].collection, 'petitions')
      await page.keyboard.press('Escape')
      await page.getByRole('button', { name: 'Thu hồi mã của tong-dai' }).click()
      await page.getByRole('button', { name: 'Thu hồi', exact: true }).click()
      await page.getByText(/^Đã thu hồi/).waitFor()
      await page.getByRole('dialog').waitFor({ state: 'detached' })
      assert.equal((await changes()).status, 401)
    },
  ],

  [
    'the API is described without a line',
    async ({ box }) => {
      const { page } = box
      await as.toSection(box, 'Cài đặt')
      await as.fromDirectory(box, 'Giao diện lập trình')
      await page.getByText('GET /api/v0/changes', { exact: true }).click()
      await page.locator('details details summary', { hasText: 'changes' }).click()
      await page.getByText(/remove your copy/).waitFor()
      await accessible(page, 'the API')
    },
  ],
]
