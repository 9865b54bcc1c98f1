// A list from Excel goes in, goes out, and comes in again.
import assert from 'node:assert/strict'
import { Buffer } from 'node:buffer'
import { readFile } from 'node:fs/promises'
import { accessible } from '../accessible.mjs'
import { openImport } from '../officer.mjs'

const list = `DANH SÁCH HỒ SƠ;;;;;;
STT;Số hồ sơ;Họ và tên;Giấy tùy thân;Thủ tục;Ngày nhận;Tình trạng
1;EXCEL-1;NguyÔn ThÞ Thö;024099001234;Đăng ký khai sinh;5/11/2025;đang làm
2;EXCEL-2;Lê Văn Mẫu;024099001235;Đăng ký kết hôn;06.11.25;ĐANG XỬ LÝ
3;EXCEL-3;Nguy?n V?n B?nh;2.4099E+10;Đăng ký kết hôn;7/11/2025;đang làm
Tổng cộng;3;;;;;
`

const press = (page, name) => page.getByRole('button', { name, exact: true }).click()

async function tryAList({ box: { page, base } }) {
  await page.goto(`${base}/c/dossiers`)
  await openImport({ page })
  const dataTransfer = await page.evaluateHandle((text) => {
    const dragged = new globalThis.DataTransfer()
    dragged.items.add(new globalThis.File([text], 'danh sách.csv'))
    return dragged
  }, list)
  await page.getByText('Kéo tệp vào đây').dispatchEvent('drop', { dataTransfer })
  await page.getByText('NguyÔn ThÞ Thö → Nguyễn Thị Thử').waitFor()
  assert.equal(await page.getByLabel('Cột Giấy tùy thân nhập vào').inputValue(), 'MaDoiTuong')
  await press(page, 'Chọn…')
  await page.getByRole('menuitem', { name: 'Đang xử lý', exact: true }).click()
  await page.getByText('dòng 5: 2.4099E+10').waitFor()
  await press(page, 'Xem và chọn dòng')
  await page.getByRole('checkbox', { name: 'Dòng 4' }).click()
  await page.getByText('Bạn đã bỏ chọn', { exact: true }).waitFor()
  await page.getByText('Dòng 6 ghi tổng số là 3, nhưng có 1 dòng được nhập.').waitFor()
  await press(page, 'Để máy tự chọn lại')
  assert.ok(await page.getByRole('button', { name: 'Thêm 2 mục' }).isDisabled())
  await press(page, 'Chấp nhận')
  await accessible(page, 'import')
}

async function stopAndGoOn({ box: { page } }) {
  await page.route(/dry=false/, () => undefined, { times: 1 }) // held, so that there is time to stop it
  await Promise.all([page.waitForRequest(/dry=false/), press(page, 'Thêm 2 mục')])
  await press(page, 'Dừng')
  await page.getByText('Đã dừng giữa chừng').waitFor()
  await page.reload()
  await page.getByText('Lần nhập tệp danh sách.csv chưa xong').waitFor()
  await page
    .locator('input[type="file"]')
    .setInputFiles({ name: 'danh sách.csv', mimeType: 'text/csv', buffer: Buffer.from(list) })
  await press(page, 'Nhập tiếp')
  await page.getByRole('button', { name: 'Mục mới 2' }).waitFor()
  await press(page, 'Xem danh sách')
}

async function outAndIn({ box: { page, base } }) {
  await page.getByRole('searchbox').fill('excel')
  await page.locator('main [data-total="2"]').waitFor()
  await press(page, 'In, Excel')
  const [saved] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: 'Excel (.xlsx)' }).first().click(),
  ])
  await openImport({ page })
  await page.locator('input[type="file"]').setInputFiles({
    name: saved.suggestedFilename(),
    mimeType: 'application/octet-stream',
    buffer: await readFile(await saved.path()),
  })
  await page.getByRole('button', { name: 'Như lần trước 2' }).waitFor()
  await page.goto(`${base}/settings/acts`)
  await page.getByText('đã xuất 2 dòng của “Hồ sơ” ra tệp').waitFor()
}

export const scenes = [
  ['a list is dropped, its columns are proposed, and a try points out what Excel broke', tryAList],
  ['an import that was stopped goes on with the same choices', stopAndGoOn],
  ['the list goes out as it stands, is noted, and comes in unchanged', outAndIn],
]
