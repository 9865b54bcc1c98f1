// What was signed stays as signed, and open work without a date stays in sight.
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const undatedTasks = join(import.meta.dirname, '../../../../node/app/api/testdata/tasks-without-a-date.xlsx')

async function signInChairman(box) {
  const { code } = await as.post(box, 'office/officers/chu-tich/code', {})
  const link = `${box.base}/#code=${code}`
  const chairman = await as.openOffice(box.page.context().browser(), { ...box.node, sign_in: link })
  await as.signInByLink(chairman)
  return chairman
}

async function renameAfterSigning({ box, laptop }) {
  const chairman = await signInChairman(box)
  const { page, base } = chairman
  const values = { MaTTHC: '1.001193', ChuHoSo: 'Lò Thị Đã Ký' }
  const { id, version } = await as.post(box, 'collections/dossiers/records', { values })
  await as.post(box, `collections/dossiers/records/${id}/moves/submit`, { version })
  await page.goto(`${base}/c/dossiers/r/${id}`)
  await page.locator('[data-move="sign"]').click()
  await page.locator('[data-move="hand-over"]').waitFor()

  await page.getByRole('button', { name: 'Sửa: Người nộp' }).click()
  await page.locator('#field-ChuHoSo').fill('Lò Thị Sửa Tên')
  await page.keyboard.press('Control+Enter')
  const question = page.getByRole('dialog', { name: 'Sửa nội dung đã ký duyệt?' })
  await question.getByText('Chủ hồ sơ').waitFor()
  await accessible(page, 'signing again')
  await page.keyboard.press('Escape')
  await question.waitFor({ state: 'detached' })
  await page.keyboard.press('Control+Enter')
  await question.getByRole('button', { name: 'Vẫn lưu' }).click()
  await page.getByRole('heading', { name: 'Lò Thị Sửa Tên' }).waitFor()
  await page.locator('[data-move="sign"]').waitFor()

  // The laptop corrects the address before it hears of the second signature.
  const onLaptop = `${laptop.base}/c/dossiers/r/${id}`
  await laptop.page.goto(`${laptop.base}/c/dossiers`)
  await as.search(laptop, 'Lò Thị Sửa Tên')
  await laptop.page.locator('tbody').getByText('Lò Thị Sửa Tên').first().waitFor()
  await as.setLines(laptop, 'cut')
  await page.locator('[data-move="sign"]').click()
  await laptop.page.goto(`${onLaptop}/edit`)
  await laptop.page.locator('#field-DiaChi').fill('Thôn Khác')
  await laptop.page.keyboard.press('Control+Enter')
  await laptop.page.waitForURL(onLaptop)
  await as.setLines(laptop, 'restore')
  await page.getByText('Khác với nội dung đã ký duyệt: Địa chỉ').first().waitFor()
  await page.getByRole('button', { name: 'Trình ký lại', exact: true }).click()
  await page.locator('[data-move="sign"]').waitFor()
  await page.context().close()
}

async function finishAndWithdrawApart({ box, laptop }) {
  const { page } = box
  const values = { MaTTHC: '1.001193', ChuHoSo: 'Lò Thị Hai Nơi' }
  const { id, version } = await as.post(box, 'collections/dossiers/records', { values })
  await laptop.page.goto(`${laptop.base}/c/dossiers`)
  await as.search(laptop, values.ChuHoSo)
  await laptop.page.locator('tbody').getByText(values.ChuHoSo).first().waitFor()
  await as.setLines(laptop, 'cut')
  const moves = `collections/dossiers/records/${id}/moves`
  await as.post(box, `${moves}/finish`, { version })
  await as.post(laptop, `${moves}/withdraw`, { version, values: { LyDo: 'Gia đình chuyển đi' } })
  await as.setLines(laptop, 'restore')

  await laptop.page.goto(`${laptop.base}/c/dossiers/r/${id}`)
  await laptop.page.locator('[data-finding="steps"]').getByText('Gia đình chuyển đi').first().waitFor()
  await accessible(laptop.page, 'a disputed dossier')
  await page.goto(`${box.base}/inbox`)
  const item = page.locator(`[data-record="${id}"]`)
  await item.waitFor()
  await accessible(page, 'a decision in the inbox')
  await item.locator('[data-choice]', { hasNotText: 'Gia đình chuyển đi' }).getByRole('button').press('Enter')
  await item.waitFor({ state: 'detached' })
  await laptop.page.locator('[data-move="hand-over"]').waitFor()
}

async function importUndatedTasks({ box }) {
  const chairman = await signInChairman(box)
  const { page, base } = chairman
  await page.goto(`${base}/c/tasks`)
  await as.openImport(chairman)
  await page.locator('input[type="file"]').setInputFiles(undatedTasks)
  await page.getByRole('button', { name: 'Thêm 4 mục' }).click()
  await page.getByText('Đã nhập xong').waitFor()
  await page.goto(`${base}/c/tasks`)
  await page.getByText('Chưa xong').first().click()
  await page.getByText('Lập danh sách quà Tết').waitFor()
  await page.context().close()
}

export const scenes = [
  ['a name that is changed after signing sends the dossier back, after a question', renameAfterSigning],
  ['two steps that exclude each other are settled with one key in the inbox', finishAndWithdrawApart],
  ['imported tasks without the date on which they were given are among the open ones', importUndatedTasks],
]
