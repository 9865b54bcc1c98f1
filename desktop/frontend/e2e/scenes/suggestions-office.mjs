// Suggestions from the office's own records and papers: sorting, reading, delays, questions.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const photo = join(import.meta.dirname, '../../../../node/ml/ocr/testdata/form.jpg')
const text =
  'TỜ KHAI ĐĂNG KÝ KHAI SINH\nHọ, chữ đệm, tên người yêu cầu: LÒ THỊ HƯỜNG\nNgày, tháng, năm sinh: 14/02/1990'

async function paste(field, pasted) {
  await field.evaluate((input, data) => {
    const clipboardData = new globalThis.DataTransfer()
    clipboardData.setData('text/plain', data)
    input.dispatchEvent(new globalThis.ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, pasted)
}

export const scenes = [
  [
    'a question in the bar opens its list, and says how it was understood',
    async ({ box }) => {
      const { page } = box
      await as.toSection(box, 'Hôm nay')
      await page.locator('input[name="find"]').fill('ho so khai sinh da xong 3 thang qua cua ban na mau')
      const option = page
        .getByRole('listbox')
        .getByRole('option')
        .first()
        .filter({ hasText: /Hồ sơ · Thôn Nà Mẫu · thủ tục: .*khai sinh · đã xong từ.*Gợi ý.*\d/i })
      const [counted] = /\d+(?=\D*$)/.exec(await option.innerText())
      await page.keyboard.press('Enter')
      await page.locator('[data-understood]').waitFor()
      assert.equal(await as.total(box), Number(counted))
    },
  ],

  [
    'the first page marks work that is likely to be late, and its own page gives the reason',
    async ({ box }) => {
      await as.toSection(box, 'Hôm nay')
      // Overdue work comes first, and earlier scenes may have added enough of it to fill the first rows.
      await box.page.getByRole('button', { name: 'Hiện thêm' }).click()
      await box.page.locator('[data-task]', { hasText: 'dễ trễ' }).getByRole('link').first().click()
      await box.page.locator('[data-delay="likely"]', { hasText: /trễ \(.* trên 10 việc như thế này\): ./ }).waitFor()
    },
  ],

  [
    'a petition is sorted while it is typed',
    async ({ box: { page } }) => {
      await page.goto(new URL('/c/petitions/new', page.url()).href)
      await page.locator('[name="NoiDung"]').fill('Đường liên thôn ở thôn Nà Mẫu bị sụt lún, nhiều ổ gà')
      await page.locator('[data-suggested-field="LinhVuc"]', { hasText: 'Đường giao thông' }).waitFor()
      await page.locator('[data-suggested-field="BoPhan"]', { hasText: 'Phòng Kinh tế' }).waitFor()
      await accessible(page, 'a petition')
      if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, 'petition.png') })
    },
  ],

  [
    'a photo fills the reception, each field beside where it was read',
    async ({ box }) => {
      const { page } = box
      await page.keyboard.press('Alt+Enter')
      await as.until(
        'the department in its field',
        () => page.locator('#field-BoPhan').inputValue(),
        (value) => value === 'Phòng Kinh tế',
      )
      await page.getByRole('button', { name: 'Hủy', exact: true }).click()
      await page.getByRole('button', { name: 'Bỏ thay đổi' }).click()
      await page.goto(`${box.base}/c/dossiers/new`)
      await page.getByRole('button', { name: 'Đọc từ giấy tờ' }).click()
      await page.locator('input[name="paper-file"]').setInputFiles(photo)
      await page
        .locator('[data-read="name"] img')
        .or(page.getByText(/chưa cài tesseract/))
        .waitFor({ timeout: 60_000 })
      await accessible(page, 'paper')
    },
  ],

  [
    'so does pasted text, once it is accepted',
    async ({ box: { page } }) => {
      const name = page.locator('input[name="person-name"]')
      await paste(name, text)
      await page.locator('[data-read="name"] mark', { hasText: 'LÒ THỊ HƯỜNG' }).waitFor()
      assert.equal(await name.inputValue(), '')
      await page.keyboard.press('Alt+Enter')
      await page.getByRole('heading', { name: /khai sinh/i }).waitFor()
      await page.locator('input[name="person-name"]:focus').waitFor()
      assert.equal(await name.inputValue(), 'Lò Thị Hường')
      await page.getByText('Nhập lại từ đầu').click()
    },
  ],

  [
    'text that is pasted outside any field is read too',
    async ({ box: { page, base } }) => {
      await page.goto(`${base}/c/petitions/new`)
      await page.getByRole('button', { name: 'Đọc từ giấy tờ' }).waitFor()
      assert.equal(await page.locator('input[name="paper"]').count(), 0)
      await paste(page.locator('main h1'), text)
      await page.locator('[data-read="name"] mark', { hasText: 'LÒ THỊ HƯỜNG' }).waitFor()
    },
  ],
]
