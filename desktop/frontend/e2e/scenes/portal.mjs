// The clerk has typed only into the portal, and drops its list here. The list is model-written.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const yesterday = new Date(Date.now() - 86_400_000)
const day = yesterday.toLocaleDateString('en-GB', { timeZone: 'Asia/Ho_Chi_Minh' })
const inCode = day.split('/').toReversed().join('').slice(2)
const row = (agency, serial, name) => `${agency}-${inCode}-${serial};${name};Đăng ký kết hôn;${day};Đang xử lý;30000`
const list = [
  'Mã hồ sơ;Người nộp;Thủ tục;Ngày tiếp nhận;Tình trạng;Lệ phí',
  row('H14.71', '0001', 'Chảo Mùi Nhậy'),
  row('H14.71', '0002', 'Tẩn Sài Phẩy'),
  row('H14.71', '0002', 'Tẩn Sài Phẩy'),
  row('H14.72', '0001', 'Phàn Tả Mẩy'),
  '',
].join('\n')

async function drop({ page, base }, content = list) {
  await page.goto(`${base}/today/official`)
  await page.getByRole('button', { name: 'Nhập danh sách từ Cổng' }).click()
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new globalThis.DataTransfer()
    transfer.items.add(new File([text], 'danh-sach.csv'))
    return transfer
  }, content)
  await page.getByRole('heading', { name: 'Nhập danh sách từ Cổng' }).dispatchEvent('drop', { dataTransfer })
}

const search = async (box, text) => (await as.post(box, 'collections/dossiers/search', { text })).items

async function importList({ box }) {
  const { page } = box
  const values = { MaTTHC: '1.000894', ChuHoSo: 'Chảo Mùi Nhậy', NgayTiepNhan: yesterday.toISOString() }
  await as.post(box, 'collections/dossiers/records', { values })
  await drop(box)
  await page.getByText('1 dòng có thể trùng').waitFor()
  await page.getByLabel('H14.71: 1 hồ sơ').press('Space')
  await page.getByLabel('Đúng là hồ sơ này').press('Space')
  const button = page.getByRole('button', { name: 'Thêm 1 và cập nhật 1 hồ sơ' })
  await button.waitFor()
  await accessible(page, "the preview of the portal's list")
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, 'portal-list.png') })
  await button.press('Enter')
  await page.getByText('Đã thêm 1 và cập nhật 1 hồ sơ.').waitFor()
  await page.getByText('2 trên 4 dòng đã khớp').waitFor()
  assert.equal((await search(box, 'Chảo Mùi Nhậy')).length, 1)
  assert.equal((await search(box, 'Phàn Tả Mẩy')).length, 0)
}

async function stayDeleted({ box }) {
  const [{ id }] = await search(box, 'Tẩn Sài Phẩy')
  await box.page.goto(`${box.base}/c/dossiers/r/${id}`)
  await as.tickOfRecord(box) // Keys do nothing until the record has loaded.
  await as.deleteRecord(box)
  await drop(box)
  await box.page.getByText('1 hồ sơ xã đã xóa').waitFor()
  await box.page.getByRole('button', { name: 'Ghi nhận đã đối chiếu' }).click()
  await box.page.getByText('Đã thêm 0 và cập nhật 0 hồ sơ.').waitFor()
}

async function dateTheFigures({ box }) {
  await box.page.goto(`${box.base}/figures/dossiers.received`)
  await box.page.locator('[data-caveats]').first().click()
  await box.page.getByText(`chỉ có số liệu đến ${day}`).filter({ visible: true }).waitFor()
}

async function correctAStatus({ box }) {
  const { page } = box
  const unusual = `Mã hồ sơ;Người nộp;Thủ tục;Ngày tiếp nhận;Tình trạng;Hình thức nộp;Lệ phí
H14.71-${inCode}-0003;Lý Tả Mẩy;Hỗ trợ xây bể nước;${day};Chờ lãnh đạo;Trực tuyến;0\n`
  for (const [status, button, result] of [
    ['10', 'Thêm 1 hồ sơ', '1 và cập nhật 0'],
    ['4', 'Cập nhật 1 hồ sơ', '0 và cập nhật 1'],
  ]) {
    await drop(box, unusual)
    await page.getByText('Các cột không được đọc: Lệ phí.').waitFor()
    if (status === '4') await page.getByText('Các cột và nghĩa của từng chữ').click()
    await page.getByLabel('“Chờ lãnh đạo” nghĩa là').selectOption(status)
    await page.getByRole('button', { name: button }).click()
    await page.getByText(`Đã thêm ${result} hồ sơ.`).waitFor()
    const [{ values }] = await search(box, 'Lý Tả Mẩy')
    assert.deepEqual([values.TrangThaiHoSo, values.KenhThucHien, values.MaTTHC], [status, '2', 'KHAC'])
  }
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, 'portal-columns.png') })
}

export const scenes = [
  ["one click links an offline reception and adds the commune's missing dossier", importList],
  ['the next list does not bring a deleted dossier back', stayDeleted],
  ['the figures say how far the last list reaches', dateTheFigures],
  ['the clerk explains a status wrongly, and puts it right', correctAStatus],
]
