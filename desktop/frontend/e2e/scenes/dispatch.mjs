// A province's decision reaches a commune's register, and the commune's answer comes back beside it.
import { join } from 'node:path'
import { runnerImport } from 'vite'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const { module: made } = await runnerImport(join(import.meta.dirname, '../../src/testkit/pdf.ts'))

const press = (where, name) => where.getByRole('button', { name, exact: true }).click()
const field = (where, name) => where.getByRole('textbox', { name, exact: true })
const body = Array.from({ length: 6 }, (_, i) => [60, 180 + 16 * i, 'Các xã che chắn chuồng trại, dự trữ rơm.'])
const contentOf = (name) =>
  made.pdfOf([...made.motto, ...body], { morePages: [body, [...body, [60, 300, `Quagga ${name}`]]] })
const pdf = (name) => ({ name, mimeType: 'application/pdf', buffer: Buffer.from(contentOf(name)) })
const rowOfCommune = ({ page }) => page.getByRole('row', { name: /Bảo Lâm/ })

async function sendDecision(province, number, subject) {
  const { page } = province
  await as.toSection(province, 'Văn bản gửi các xã')
  await press(page, 'Gửi văn bản')
  const dialog = page.getByRole('dialog')
  await dialog.locator('input[type=file]').setInputFiles(pdf('quyet-dinh.pdf'))
  await field(dialog, 'Số, ký hiệu').fill(number)
  await field(dialog, 'Ngày văn bản').fill('02/03/2026')
  await field(dialog, 'Trích yếu').fill(subject)
  await accessible(page, "sending a province's document")
  await press(dialog, 'Gửi')
  await page.getByRole('heading', { level: 1, name: subject }).waitFor()
}

async function openArrival({ page, base }, number) {
  await page.goto(`${base}/today`)
  await page.getByRole('link', { name: number }).click()
  await page.getByText('Tỉnh Cao Bằng gửi qua phần mềm.').waitFor()
}

/** Signs the chairman in beside the box's own officer. */
async function openChairman(box) {
  const secret = await box.page.evaluate(() => JSON.parse(globalThis.sessionStorage.getItem('vungxa.session')).secret)
  const request = { headers: { 'X-Vungxa-Session': secret }, data: {} }
  const answer = await box.page.request.post(`${box.base}/api/v0/office/officers/chu-tich/code`, request)
  const link = `${box.base}/#code=${(await answer.json()).code}`
  const chairman = await as.openOffice(box.page.context().browser(), { ...box.node, sign_in: link })
  await as.signInByLink(chairman)
  return chairman
}

export const scenes = [
  [
    'a commune registers a decision of the province and answers, and the province sees the answer beside it',
    async ({ province, box }) => {
      await sendDecision(province, '905/QĐ-UBND', 'Phòng chống rét cho gia súc')
      await box.page.goto(`${box.base}/c/documents`)
      await as.search(box, 'quagga')
      await box.page.getByRole('row', { name: /905\/QĐ-UBND/ }).waitFor() // Nobody has opened it yet.
      const chairman = await openChairman(box)
      const { page } = chairman
      await openArrival(chairman, '905/QĐ-UBND')
      await page.getByText('quyet-dinh.pdf').first().waitFor()
      await accessible(page, 'a delivered document')
      await as.takeStep(chairman, 'register')
      await rowOfCommune(province).getByText('đã vào sổ').waitFor()

      await press(page, 'Soạn văn bản trả lời')
      await page.locator('#field-NoiDung').fill('Xã đã che chắn chuồng trại.')
      for (const move of ['submit', 'sign', 'issue']) await page.locator(`[data-move="${move}"]`).click()
      await page.getByText('Hãy đính kèm bản đã ký').waitFor()
      await page.locator('[data-files] input[type=file]').setInputFiles(pdf('tra-loi.pdf'))
      await press(page, 'Gửi trả lời')
      const dialog = page.getByRole('dialog')
      await dialog.getByLabel('Nơi nhận').first().fill('Thục Phán')
      await page.getByRole('option', { name: /Thục Phán/ }).click()
      await page.keyboard.press('Tab')
      await accessible(page, 'sending a reply')
      await press(dialog, 'Gửi')
      await page
        .getByRole('row', { name: /Tỉnh Cao Bằng/ })
        .getByText('đã đến')
        .waitFor()
      await page
        .getByRole('row', { name: /Thục Phán/ })
        .getByText('chưa tham gia tỉnh')
        .waitFor()
      await accessible(page, "a document's addressees")

      await province.page.getByText('1 đã vào sổ, 1 đã trả lời').waitFor()
      await accessible(province.page, "a province's document")
      await rowOfCommune(province).getByRole('link').click()
      await province.page.getByText('tra-loi.pdf').first().waitFor()
      await page.context().close()
    },
  ],

  [
    'a clerk returns a document with a reason, and the province withdraws it',
    async ({ province, laptop }) => {
      await sendDecision(province, '906/QĐ-UBND', 'Quản lý tàu cá')
      await openArrival(laptop, '906/QĐ-UBND')
      await as.takeStep(laptop, 'return', { LyDo: 'Xã không có biển' })
      await rowOfCommune(province).getByText('Xã không có biển').waitFor()
      await province.page.locator('[data-more-steps]').click()
      await province.page.getByRole('menuitem', { name: 'Thu hồi văn bản' }).click()
      await press(province.page.getByRole('dialog'), 'Thu hồi văn bản')
      await laptop.page.getByText('Nơi gửi đã thu hồi văn bản này.').waitFor()
    },
  ],
]
