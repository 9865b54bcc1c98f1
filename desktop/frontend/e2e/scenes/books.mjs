// Last year's book of attested signatures is closed while a laptop is away, corrected, printed and packed.
import { equal, match, rejects } from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const year = Number(as.dayFromNow(0).slice(-4)) - 1
const attest = (office, name, Phi = 10000) =>
  as.post(office, 'collections/signatures/records', {
    values: { NguoiYeuCau: name, GiayTo: 'Sơ yếu lý lịch', Phi, NgayChungThuc: `${year}-12-30T09:00:00+07:00` },
  })

export const scenes = [
  [
    'the chairman closes a book, confirms a late entry, and hands the book out',
    async ({ box, laptop }) => {
      const { code } = await as.post(box, 'office/officers/chu-tich/code', {})
      const chairman = await as.openOffice(box.page.context().browser(), {
        ...box.node,
        sign_in: `${box.base}/#code=${code}`,
      })
      const { page } = chairman
      const { PICTURES } = process.env
      const press = (name) => page.getByRole('button', { name, exact: true }).click()
      const look = async (name) => {
        await accessible(page, name)
        if (PICTURES) await page.screenshot({ path: join(PICTURES, `${name}.png`) })
      }
      await as.signInByLink(chairman)
      const twice = await attest(box, 'Lý Thị Thử', 0) // An entry with a payment couldn't be deleted.
      await as.setLines(laptop, 'cut')
      const late = await attest(laptop, 'Vàng A Mẫu')

      await page.goto(`${box.base}/approvals`)
      await page.getByRole('link', { name: 'Xem và khóa sổ' }).waitFor()
      await look('leader-queue')
      await page.getByRole('link', { name: 'Xem và khóa sổ' }).click()
      await page.getByText('Có mục chưa ghi người ký').waitFor()
      await look('year-end')

      // Only one book is closed here, because other tests go on writing in the rest.
      await page.goto(`${box.base}/c/signatures`)
      await press('Sổ theo năm')
      await page.getByRole('combobox', { name: 'Năm' }).selectOption(String(year))
      await press('Khóa sổ…')
      await page
        .getByText(/liên lạc lần cuối/)
        .first()
        .waitFor()
      await look('book-closing')
      for (const anyway of await page.getByRole('checkbox', { name: 'Vẫn khóa sổ' }).all()) await anyway.check()
      await press(`Khóa 1 sổ năm ${year}`)
      await page.getByText(`Đã khóa 1 sổ năm ${year}`).waitFor()
      await page.goBack()
      await page.getByText(`Sổ năm ${year} đã khóa`).waitFor()
      const book = page.url()
      await rejects(attest(box, 'Hoàng Văn Thử'), /đã khóa|is closed/)

      await as.setLines(laptop, 'restore')
      await page.goto(`${box.base}/c/signatures/r/${twice.id}`)
      await press('Mở khóa mục…')
      await page.getByRole('textbox', { name: 'Lý do' }).fill('Ghi nhầm sổ')
      await page.keyboard.press('Enter')
      await page.getByText('đang được mở khóa để sửa').waitFor()
      await page.getByRole('button', { name: 'Mở khóa mục…' }).waitFor({ state: 'detached' })
      await as.deleteRecord(chairman)
      await page.goto(`${box.base}/inbox`)
      const question = (text) => page.locator('[data-finding="closed_book"]', { hasText: text })
      await question('vào sổ sau khi khóa').waitFor()
      await look('book-inbox')
      await question('bị xóa').getByRole('button').click()
      await question('bị xóa').waitFor({ state: 'detached' })
      await page.goto(book)
      await page.getByText('Chờ lãnh đạo xác nhận').waitFor()
      await look('book')
      await page.goto(`${box.base}/c/signatures/r/${late.id}`)
      await question('vào sổ').getByRole('button').click()
      await question('vào sổ').waitFor({ state: 'detached' })
      await look('book-entry')

      await page.goto(book)
      await press('In sổ')
      const printed = await page.locator('iframe[data-slip]').getAttribute('srcdoc')
      match(printed, /Quyển số.*Vàng A Mẫu.*Xác nhận khóa sổ.*Ghi nhầm sổ/s)
      if (PICTURES) await writeFile(join(PICTURES, 'book.html'), printed)
      const [folder] = await Promise.all([page.waitForEvent('download'), press('Tải thư mục lưu trữ')])
      equal(folder.suggestedFilename(), `so-chung-thuc-chu-ky-diem-chi-${year}.zip`)

      await page.context().close()
    },
  ],
]
