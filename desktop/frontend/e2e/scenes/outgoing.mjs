// A reply to an incoming document, from its draft to its number.
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

export const scenes = [
  [
    'the chairman answers an incoming document, signs the reply, and it gets the next number',
    async ({ box }) => {
      const secret = await box.page.evaluate(
        () => JSON.parse(globalThis.sessionStorage.getItem('vungxa.session')).secret,
      )
      const request = { headers: { 'X-Vungxa-Session': secret }, data: {} }
      const answer = await box.page.request.post(`${box.base}/api/v0/office/officers/chu-tich/code`, request)
      const link = `${box.base}/#code=${(await answer.json()).code}`
      const chairman = await as.openOffice(box.page.context().browser(), { ...box.node, sign_in: link })
      const { page } = chairman
      await as.signInByLink(chairman)
      await page.goto(`${box.base}/c/documents/new`)
      await page.locator('#field-TrichYeu').fill('Rà soát cầu treo')
      await page.locator('#field-CoQuan').fill('Sở Xây dựng')
      await page.keyboard.press('Control+Enter')
      await page.getByText(/^Số \d+$/).waitFor()

      await page.getByRole('button', { name: 'Soạn văn bản trả lời' }).click()
      await page.locator('#field-NoiDung').fill('Xã có ba cầu treo.')
      await page.locator('[data-word-template]').waitFor()
      await accessible(page, 'drafting')
      for (const move of ['submit', 'sign', 'issue']) await page.locator(`[data-move="${move}"]`).click()
      await page.getByText(/^Số \d+\/UBND-\S+, ngày/).waitFor()
      await page.context().close()
    },
  ],
]
