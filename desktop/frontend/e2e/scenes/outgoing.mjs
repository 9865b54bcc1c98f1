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
      const enter = async () => {
        await page.goto(`${box.base}/c/documents/new`)
        await page.locator('#field-TrichYeu').fill('V/v Rà soát cầu treo')
        await page.locator('#field-SoVanBan').fill('9912/SXD-GT')
        await page.locator('#field-CoQuan').fill('Sở Xây dựng')
        await page.keyboard.press('Control+Enter')
      }
      await enter()
      await page.getByText(/^Số \d+ · 9912\/SXD-GT$/).waitFor()
      const entry = page.url()
      await enter()
      await page.getByText(/đã vào sổ với số đến \d+/).waitFor()
      await accessible(page, 'a repeated document')
      await page.getByRole('button', { name: 'Hủy', exact: true }).click()
      await page.getByRole('button', { name: 'Bỏ thay đổi' }).click()
      await page.goto(entry)

      await page.getByRole('button', { name: 'Soạn văn bản trả lời' }).click()
      await page.locator('[data-move="submit"]').click()
      await page.getByText('Văn bản chưa có nội dung').waitFor()
      await page.locator('#field-NoiDung').fill('Xã có ba cầu treo.')
      await page.locator('[data-word-template]').waitFor()
      await accessible(page, 'drafting')
      for (const move of ['submit', 'sign', 'issue']) await page.locator(`[data-move="${move}"]`).click()
      await page.getByText(/^Số \d+\/UBND-\S+, ngày/).waitFor()
      await page.context().close()
    },
  ],
]
