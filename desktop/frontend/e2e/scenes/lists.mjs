// A part of a hamlet's list is looked at and imported, and changes nothing the second time.
// Reception then offers what it says, and a year narrows a list's search.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const list = `DANH SÁCH HỘ MỚI TÁCH THÔN ĐÔNG;;;;;;;
STT hộ;Họ và tên;Năm sinh;;Quan hệ với chủ hộ;Số định danh;Dân tộc;Điện thoại
;;Nam;Nữ;;;;
1;Hà Văn Thử;1994;;Chủ hộ;099094000071;Nùng;
;Hà Thị Nghiệm;;25/03/1996;Vợ;;Tày;900000072
;Hà Văn Sai;31/02/2020;;Con;;;
`

async function picture(page, name) {
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}.png`) })
}

async function receiveBirth({ page, base }) {
  const input = (name) => page.locator(`input[name="${name}"], input#${name}`).first()
  await page.goto(`${base}/c/dossiers/new?procedure=1.001193`)
  await page.locator('input[name="person-name"]:focus').waitFor()
  await page.keyboard.type('ha thi nghiem')
  await page.getByRole('option', { name: /Hà Thị Nghiệm.*hộ Hà Văn Thử/ }).click()
  assert.equal(await input('person-phone').inputValue(), '0900000072')
  await page.getByRole('radio', { name: 'Mẹ của trẻ' }).check()
  await input('said-TenTre').pressSequentially("h'bia niê")
  await page.getByRole('button', { name: 'Cùng hộ: Hà Văn Thử' }).waitFor()
  assert.equal(await input('said-TenCha').inputValue(), '')
  const capitals = await page.getByRole('button', { name: "Viết hoa: H'Bia Niê" }).boundingBox()
  const buttons = await page.locator('[data-form-buttons]').boundingBox()
  assert.ok(capitals.y + capitals.height <= buttons.y, 'the buttons cover the offer')
  await accessible(page, 'offers at reception')
  await picture(page, 'offers')
  await page.keyboard.press('Shift+F3')
  await input('said-TenCha').press('Tab')
  await picture(page, 'other-parent')
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Nùng, như Hà Văn Thử' }).click()
  const answers = ['TenTre', 'DanTocTre', 'TenCha', 'SoDinhDanhCha'].map((name) => input(`said-${name}`).inputValue())
  assert.deepEqual(await Promise.all(answers), ["H'Bia Niê", 'Nùng', 'Hà Văn Thử', '099094000071'])
  await page.getByRole('button', { name: 'Nhập lại từ đầu' }).click()
}

/** The demo's dossiers are all recent, and a search for one of their words finds none in an old year. */
async function searchByYear(officer) {
  const { page, base } = officer
  const found = async (text, good) => {
    await as.search(officer, text)
    await as.until(`the dossiers for "${text}"`, () => as.total(officer), good, 10_000)
  }
  await page.goto(`${base}/c/dossiers`)
  await found('khai sinh 2001', (total) => total === 0)
  await found(`khai sinh ${new Date(Date.now() - 7 * 86_400_000).getFullYear()}`, (total) => total > 0)
}

async function importList({ box }) {
  const command = ['signin', '--officer', 'van-hoa', '--dir', box.node.dir]
  const [link] = /http\S+/.exec(execFileSync(process.env.VUNGXA, command, { encoding: 'utf8' }))
  const officer = await as.openOffice(box.page.context().browser(), { ...box.node, sign_in: link })
  await as.signInByLink(officer)
  const { page, base } = officer
  const choose = () =>
    page.getByLabel('Chọn tệp').setInputFiles({ name: 'ho.csv', mimeType: 'text/csv', buffer: Buffer.from(list) })
  await page.goto(`${base}/households`)
  await page.getByRole('link', { name: 'Nhập bản mới' }).click()
  await choose()
  await page.getByText('Không đọc được ngày sinh “31/02/2020”').waitFor()
  await page.getByText('ở đó không ai bị ghi là không còn').waitFor()
  await page.getByLabel('Nguồn').fill('Trưởng thôn Đông')
  await page.getByLabel('Danh sách tính đến ngày').fill(as.dayFromNow(0))
  await page.getByRole('status').getByText('1 hộ, 2 người').waitFor()
  await page.getByLabel('Lưu cả dân tộc').check()
  await page.getByRole('status').getByText('1 hộ, 2 người').waitFor()
  await accessible(page, 'importing a list')
  await picture(page, 'list')
  await page.getByRole('button', { name: 'Nhập danh sách' }).click()
  await page.getByText('Đã nhập xong danh sách').waitFor()
  await choose()
  await page.getByText('Danh sách này đã nhập rồi').waitFor()
  await receiveBirth(officer)
  await searchByYear(officer)
  assert.deepEqual(officer.faults, [])
  await page.context().close()
}

export const scenes = [["a part of a hamlet's list is imported once, and saves typing at reception", importList]]
