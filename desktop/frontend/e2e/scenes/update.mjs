// What an office's administrator sees of updates. `make updates` installs one.
import { accessible } from '../accessible.mjs'

export const scenes = [
  [
    'the settings say which program runs',
    async ({ box }) => {
      const { page, base } = box
      await page.goto(`${base}/settings`)
      await page.getByRole('link', { name: /^Cập nhật/ }).click()
      await page.getByText(/Máy này đang chạy bản \S+\./).waitFor()
      await accessible(page, 'updates')
    },
  ],
]
