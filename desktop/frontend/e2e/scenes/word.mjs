// A record becomes a Word file, and a province's template reaches a commune.
import assert from 'node:assert/strict'
import { Buffer } from 'node:buffer'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'

const savedByLibreOffice = join(import.meta.dirname, '../../../../node/base/formats/docx/testdata/libreoffice.docx')

const press = (within, name) => within.getByRole('button', { name, exact: true }).click()
const sheets = (page) => page.frameLocator('[data-word-sheets] iframe')

async function outAndBack({ box: { page, base } }) {
  await page.goto(`${base}/c/meetings`)
  await page.locator('main tbody a', { hasText: 'Giao ban' }).first().click() // The planned ones have no number.
  await press(page, 'Xuất Word')
  await sheets(page).getByText('BIÊN BẢN', { exact: true }).waitFor()
  const [saved] = await Promise.all([page.waitForEvent('download'), press(page, 'Tải tệp Word')])
  const name = saved.suggestedFilename()
  assert.match(name, /^bien-ban-.*\.docx$/)
  const buffer = await readFile(await saved.path())
  await page.locator('[data-files] input[type="file"]').setInputFiles({ name, mimeType: 'application/zip', buffer })
  await page.locator('[data-file]').getByText(name).click()
  await press(page, 'Xem trước')
  await sheets(page).getByText('CHỦ TỌA').waitFor()
}

async function fromTheProvince({ province, box }) {
  const { page } = province
  await page.goto(`${province.base}/templates/meetings`)
  await press(page, 'Thêm mẫu')
  const input = page.getByRole('dialog').locator('input[type="file"]')
  await input.setInputFiles({ name: 'cũ.doc', mimeType: 'application/msword', buffer: Buffer.from('{\\rtf1}') })
  await page.getByText('Đây là tệp Office kiểu cũ').waitFor()
  province.faults.splice(0, Infinity, ...province.faults.filter((fault) => !/status of 4.*\/try$/.test(fault)))
  await input.setInputFiles(savedByLibreOffice)
  await sheets(page).getByText('Split [Tên cuộc họp].').waitFor()
  await page.getByLabel('Tên mẫu').fill('Phiếu họp')
  await press(page, 'Lưu')
  await press(page, 'Khác: Phiếu họp')
  await page.getByRole('menuitem', { name: 'Gửi' }).click()
  await press(page.getByRole('dialog'), 'Gửi')
  await page.getByText(/^Đã gửi cho \d+ xã/).waitFor()

  await box.page.goto(`${box.base}/c/meetings`)
  await press(box.page, 'In, Excel')
  await box.page.getByRole('menuitem', { name: 'Xuất Word' }).click()
  await box.page.getByRole('combobox', { name: 'Mẫu' }).selectOption({ label: 'Phiếu họp' })
  await box.page.getByText('mỗi mục bắt đầu một trang').waitFor()
  await sheets(box.page).getByText('Split').first().waitFor()
}

export const scenes = [
  ['minutes are previewed, downloaded, and dropped back on their meeting', outAndBack],
  ["a province's template reaches a commune, which fills it for a list", fromTheProvince],
]
