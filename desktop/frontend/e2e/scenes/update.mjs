// What an office's administrator sees of updates. `make updates` installs one.
import * as as from '../officer.mjs'

export const scenes = [
  [
    'the settings say which program runs',
    async ({ box }) => {
      const { page, base } = box
      await page.goto(`${base}/settings`)
      await as.fromDirectory(box, 'Cập nhật')
      await page.getByText(/Máy này đang chạy bản \S+\./).waitFor()
    },
  ],
]
