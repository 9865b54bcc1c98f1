// The province divides a department's list and a list of officers among its communes, and sees their next steps.
import { Buffer } from 'node:buffer'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const register = 'Hộ cần sửa nhà'
let commune = ''

const press = (within, name) => within.getByRole('button', { name }).click()
const choose = (within, text) =>
  within
    .locator('input[type="file"]')
    .setInputFiles({ name: 'ds.csv', mimeType: 'text/csv', buffer: Buffer.from(text) })

const households = (own) => `DANH SÁCH HỘ CẦN SỬA NHÀ
STT;Xã;Họ và tên;Số khẩu
1;${own};Giàng A Thử;4
2;${own.toUpperCase()};Vàng Thị Mẫu;3
3;Xã Không Có;Lù Văn Thử;5
`

async function handOutRows({ box, province }) {
  const { page } = province
  await page.goto(`${province.base}/registers/new`)
  await choose(page, households('Xã Mẫu'))
  await press(page, 'Gửi cả tỉnh')
  await press(page.getByRole('dialog'), 'Gửi')
  const row = page.getByRole('row', { name: /Có bản mới nhất/ }).first()
  commune = (await row.getByRole('link').innerText()).trim()
  await press(page, 'Gửi danh sách cho các xã')
  const dialog = page.getByRole('dialog')
  // The server itself takes a few seconds to begin using the register, and says so until then.
  const preview = async () => {
    await choose(dialog, households(commune))
    await dialog.getByText('Xã Không Có').or(dialog.getByRole('alert')).waitFor()
    return dialog.getByText('Xã Không Có').isVisible()
  }
  await as.until('the preview', preview, Boolean)
  await accessible(page, 'the preview of a hand-out')
  await press(dialog, 'Gửi 2 dòng cho 1 xã')
  await box.page.goto(`${box.base}/other`)
  await as.fromDirectory(box, register)
  await box.page.getByText('Vàng Thị Mẫu').waitFor()
  // A node answers 503 while it indexes and counts the new register, and the page asks again.
  for (const { faults } of [box, province])
    faults.splice(0, Infinity, ...faults.filter((fault) => !/status of (503|404.*rows$)/.test(fault)))
}

async function correctRows({ box, province }) {
  const { page } = province
  const dialog = page.getByRole('dialog')
  const corrected = households(commune).replace('Vàng Thị Mẫu;3', 'Vàng Thị Mẫu;7')
  await press(page, 'Gửi danh sách cho các xã')
  await choose(dialog, corrected)
  await dialog.getByRole('checkbox', { name: /Vẫn gửi 1 dòng/ }).waitFor()
  await accessible(page, 'the preview of a changed row')
  await press(dialog, 'Hủy')
  await press(page, 'Việc khác')
  await page.getByRole('menuitem', { name: 'Rút lại danh sách đã gửi' }).click()
  await dialog.getByRole('radio', { name: /2 dòng cho 1 xã/ }).check()
  await accessible(page, 'taking back a hand-out')
  await press(dialog, 'Rút lại 2 dòng')
  await box.page.getByText('Vàng Thị Mẫu').waitFor({ state: 'detached' })
  await press(page, 'Gửi danh sách cho các xã')
  await choose(dialog, corrected)
  await press(dialog, 'Gửi 2 dòng cho 1 xã')
  await box.page.getByRole('row', { name: /Vàng Thị Mẫu.*7/ }).waitFor()
}

async function proposeOfficers({ box, province }) {
  await province.page.goto(`${province.base}/settings/officers`)
  await press(province.page, 'Gửi danh sách cán bộ cho các xã')
  const staff = `Xã;Họ và tên;Chức vụ\n${commune};SÙNG A ĐỀ XUẤT;Phó CT\n${commune};Lý Thị Đề Xuất;Tạp vụ\n`
  await choose(province.page.getByRole('dialog'), staff)
  await press(province.page, 'Gửi 2 dòng cho 1 xã')
  const { page } = box
  await page.goto(`${box.base}/settings/officers`)
  await press(page, 'Tỉnh đề xuất 2 cán bộ')
  await accessible(page, 'the preview of officers')
  await press(page, 'Thêm 1 cán bộ')
  await page.locator('[data-officer="sung-a-de-xuat"]', { hasText: 'Phó CT' }).waitFor()
}

async function seeNextSteps({ province }) {
  await as.toSection(province, 'Các xã')
  await province.page.getByRole('link', { name: /^Chưa sao lưu/ }).click()
  await province.page.getByRole('row', { name: new RegExp(`${commune.replace(/^Xã /, '')}.*Đặt sao lưu`) }).waitFor()
  await accessible(province.page, "the communes' next steps")
}

export const scenes = [
  ["the province sends a commune its own rows of a department's list", handOutRows],
  ['the province takes a list back, and sends its correction', correctRows],
  ['an office accepts an officer whom the province has proposed', proposeOfficers],
  ["the province sees each commune's next step", seeNextSteps],
]
