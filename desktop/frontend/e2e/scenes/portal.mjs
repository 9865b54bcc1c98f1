// The clerk has typed only into the portal, and drops its list here. The list is model-written.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import { laptop, layoutFaults } from '../layout.mjs'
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

const press = (page, name) => page.getByRole('button', { name, exact: true }).click()
const answer = (page, question, name) => press(page.getByRole('row').filter({ hasText: question }), name)
const tab = (page, name, count) => page.locator(`[data-tab="${name}"][data-count="${count}"]`)

async function picture(page, name) {
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}.png`) })
}

async function importList({ box }) {
  const { page } = box
  const values = { MaTTHC: '1.000894', ChuHoSo: 'Chảo Mùi Nhậy', NgayTiepNhan: yesterday.toISOString() }
  await as.post(box, 'collections/dossiers/records', { values })
  await drop(box)
  await answer(page, 'Đơn vị nào là xã mình?', 'Chọn…')
  await page.getByLabel('H14.71: 1 hồ sơ').press('Space')
  await press(page, 'Xong')
  await answer(page, 'Có phải hồ sơ', 'So sánh')
  await accessible(page, 'a row beside its dossier')
  await press(page, 'Đúng là hồ sơ này')
  const button = page.getByRole('button', { name: 'Thêm 1, cập nhật 1' })
  await button.waitFor()
  await accessible(page, "the preview of the portal's list")
  await picture(page, 'portal-list')
  await button.press('Enter')
  await page.getByText('Đã thêm 1 và cập nhật 1 hồ sơ.').waitFor()
  await tab(page, 'same', 2).waitFor()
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
  const daysAgo = (n) => new Date(Date.now() - n * 86_400_000).toISOString().slice(0, 10)
  await box.page.goto(`${box.base}/figures/dossiers.received?period=${daysAgo(20)}..${daysAgo(0)}`)
  await box.page.locator('[data-short-lists]').first().click()
  await box.page.getByText(`chỉ có từ ngày ${day}`).filter({ visible: true }).waitFor()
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
    if (status === '4') await press(page, 'Xem cách đọc và các câu đã trả lời')
    await page.getByText('Các cột không được đọc: Lệ phí.').waitFor()
    await page.getByLabel('“Chờ lãnh đạo” nghĩa là').selectOption(status)
    await page.getByRole('button', { name: button }).click()
    await page.getByText(`Đã thêm ${result} hồ sơ.`).waitFor()
    const [{ values }] = await search(box, 'Lý Tả Mẩy')
    assert.deepEqual([values.TrangThaiHoSo, values.KenhThucHien, values.MaTTHC], [status, '2', 'KHAC'])
  }
  await picture(page, 'portal-columns')
}

/** Returns a list with the columns of a real commune's export. A row is a serial, a name, and whether it has ended. */
const weekly = (officer, ...rows) =>
  [
    'STT,Số hồ sơ,Tên thủ tục hành chính,Tên lĩnh vực,Phòng ban,Ngày tiếp nhận,Ngày hẹn trả,Ngày kết thúc xử lý,' +
      'Cơ quan/đơn vị,Chủ hồ sơ,Số điện thoại,Cán bộ xử lý hiện tại,Trạng thái hồ sơ',
    ...rows.map(
      ([n, name, ended]) =>
        `${n},H14.73-${inCode}-000${n},Đăng ký khai sinh,Hộ tịch,Văn phòng,${day} 08:0${n},${day} 17:00,` +
        `${ended ? `${day} 15:00` : ''},,${name},,${officer},${ended ? 'Đã xử lý xong' : 'Đang xử lý'}`,
    ),
    '',
  ].join('\n')

async function firstOfficer(box) {
  const { code_lists: lists } = await as.post(box, 'schema', undefined, 'GET')
  return lists.CanBo.items[0].label.vi
}

async function oneClickAWeek({ box }) {
  const { page } = box
  const officer = await firstOfficer(box)
  const values = { MaTTHC: '1.001193', ChuHoSo: 'Sầm Thị Mẹ', MaTrenCong: `H14.73-${inCode}-0001` }
  await as.post(box, 'collections/dossiers/records', { values })
  await drop(box, weekly(officer, [1, 'Bàn Thị Oanh'], [2, 'Triệu Mùi Lai']))
  await answer(page, 'một nguồn danh sách mới', 'Đúng')
  await answer(page, 'Đơn vị này là xã mình?', 'Đúng')
  await answer(page, 'người đã giải quyết hồ sơ?', 'Đúng')
  await answer(page, 'Cán bộ nào của xã?', officer)
  await answer(page, 'Danh sách ghi tên Bàn Thị Oanh', 'So sánh')
  await press(page, 'Đúng là hồ sơ này')
  await press(page, 'Thêm 1, cập nhật 1')
  await page.getByText('Đã thêm 1 và cập nhật 1 hồ sơ.').waitFor()

  await drop(box, weekly(officer, [1, 'Bàn Thị Oanh', true], [2, 'Triệu Mùi Lai'], [3, 'Đặng Tòn Sểnh']))
  await page.evaluate(() => {
    globalThis.clicks = 0
    document.addEventListener('click', () => globalThis.clicks++, true)
  })
  await tab(page, 'questions', 0).waitFor()
  assert.equal(await page.locator('main').locator('input[type="checkbox"], select').count(), 0)
  await press(page, 'Thêm 1, cập nhật 1')
  await page.getByText('Đã thêm 1 và cập nhật 1 hồ sơ.').waitFor()
  assert.equal(await page.evaluate(() => globalThis.clicks), 1)
  const [{ values: mother }] = await search(box, 'Sầm Thị Mẹ')
  assert.equal(mother.TrangThaiHoSo, '9')
}

async function nameTheListsOfficer({ box }) {
  const { page, base } = box
  const officer = await firstOfficer(box)
  const [{ id }] = await search(box, 'Triệu Mùi Lai')
  const usual = page.viewportSize()
  await page.setViewportSize(laptop)
  await page.goto(`${base}/c/dossiers`)
  await page.locator(`[data-task="${id}"]`).getByText(officer).waitFor()
  assert.deepEqual(await layoutFaults(page), [])
  await picture(page, 'portal-holder')
  await page.setViewportSize(usual)
  await page.goto(`${base}/c/dossiers/r/${id}`)
  await page.locator('[data-field="GiaoCho"]').getByText(officer).waitFor()
  await picture(page, 'portal-holder-page')
}

async function lackDossiersAndEnd({ box }) {
  const { page, base } = box
  const today = new Date().toLocaleDateString('en-GB', { timeZone: 'Asia/Ho_Chi_Minh' })
  const source = page.getByRole('row').filter({ hasText: 'Hệ thống H14.73' })
  const reach = async () => {
    await page.goto(`${base}/portal/list`)
    return source.getByText(/Đã có số liệu từ .+ đến /).textContent()
  }
  const before = await reach()
  await drop(box, `Ngày xuất: ${today}\n${weekly(await firstOfficer(box), [4, 'Lý Mùi Viện'])}`)
  await page.getByText(`Danh sách thiếu 2 hồ sơ chưa xong, nhận từ ${day.slice(0, 5)}.`).waitFor()
  await press(page, 'Thêm 1 hồ sơ')
  await page.getByText('Đã thêm 1 và cập nhật 0 hồ sơ.').waitFor()
  assert.equal((await reach()).split(' · ')[0], before.split(' · ')[0])
  await accessible(page, 'the sources of lists')
  // Other scenes' reports shouldn't wait for this source.
  await press(source, 'Không dùng nữa')
  await source.getByText('Đã ngừng dùng.').waitFor()
}

/** The browser logs each refusal as an error. */
function takeRefusal({ faults }, path) {
  assert.match(faults.pop(), new RegExp(`status of 422.*${path}`))
}

async function refuseOtherFiles({ box }) {
  await drop(box, 'Họ và tên,Chức vụ\nHoàng Văn Chủ,Chủ tịch UBND\nLý Thị Hai,Chuyên viên\n')
  await box.page.getByText('Tệp này không phải danh sách hồ sơ').waitFor()
  takeRefusal(box, '/portal/import')
  await drop(box, 'Mã biên nhận,Người nộp\nHKD-2026-001,Lò Mí Páo\nHKD-2026-002,Vàng Mí Xuân\n')
  await box.page.getByText('Danh sách này dùng mã riêng').waitFor()
  takeRefusal(box, '/portal/import')
  await picture(box.page, 'portal-own-codes')
}

async function followARefusedCode({ box }) {
  const { page, base } = box
  const values = { MaTTHC: '1.001193', ChuHoSo: 'Vàng Văn Cha', NgayTiepNhan: yesterday.toISOString() }
  await as.post(box, 'collections/dossiers/records', { values })
  await page.goto(`${base}/today/official`)
  await page.getByRole('row').filter({ hasText: 'Vàng Văn Cha' }).getByText('Ghi mã trên Cổng').click()
  await page.getByRole('dialog').getByRole('textbox').fill(`H14.73-${inCode}-0002`)
  await page.keyboard.press('Enter')
  const owner = page.getByRole('link', { name: /Mở hồ sơ đang có mã này.*Triệu Mùi Lai/ })
  await owner.waitFor()
  takeRefusal(box, '/dossiers/records/')
  await picture(page, 'portal-code-owner')
  await owner.click()
  await page.getByRole('heading', { level: 1, name: /Triệu Mùi Lai/ }).waitFor()
}

export const scenes = [
  ["one click links an offline reception and adds the commune's missing dossier", importList],
  ['the next list does not bring a deleted dossier back', stayDeleted],
  ['the figures say when the first list begins', dateTheFigures],
  ['the clerk explains a status wrongly, and puts it right', correctAStatus],
  ['a familiar list takes a drop and one click', oneClickAWeek],
  ["a dossier's row and page name the list's officer", nameTheListsOfficer],
  ["a file without the portal's codes is refused with its cause", refuseOtherFiles],
  ['a refused code leads to the dossier that has it', followARefusedCode],
  ["a week's receipts alone advance no reach, and a source can be ended", lackDossiersAndEnd],
]
