// A province's own machines. `make members` has several of them.
import { accessible } from '../accessible.mjs'

export const scenes = [
  [
    'a province of one member reads how to add another, and what to do when all are gone',
    async ({ province }) => {
      const { page, base } = province
      await page.goto(`${base}/settings/members`)
      await page.getByText('Tỉnh có một máy chủ.').waitFor()
      await page.getByText(/^vungxa province member add --dir /).waitFor()
      await page.getByText('Nếu mọi máy chủ đã mất').press('Enter')
      await page.getByText(/^vungxa restore --from /).waitFor()
      await accessible(page, 'members')
    },
  ],
]
