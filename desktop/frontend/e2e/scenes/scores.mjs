// From the chairman's table without a catalogue to a confirmed score sheet and its Word file.
import assert from 'node:assert/strict'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const catalogue = `Mã CV;Nhiệm vụ;Hệ số quy đổi
DC.05;Báo cáo định kỳ;12
DC.15;Xử lý văn bản đến thuộc lĩnh vực phụ trách;6
DC.22;Xử lý đơn thư, phản ánh, kiến nghị thông thường;9
`

async function signIn(box, officer) {
  const { code } = await as.post(box, `office/officers/${officer}/code`, {})
  const office = await as.openOffice(box.page.context().browser(), {
    ...box.node,
    sign_in: `${box.base}/#code=${code}`,
  })
  await as.signInByLink(office)
  return office
}

const button = (within, name) => within.getByRole('button', { name, exact: true })

/** In a month's first days the page opens on the month before, and this scene's work is of today. */
async function chooseThisMonth(page) {
  const periods = page.getByRole('combobox', { name: 'Kỳ', exact: true })
  const [month] = await periods.selectOption({ index: 1 })
  await page.waitForURL(new RegExp(month))
}

async function download(page, control) {
  const [file] = await Promise.all([page.waitForEvent('download'), control.click()])
  return file.suggestedFilename()
}

async function setUp({ page, base }) {
  await page.goto(`${base}/scores`)
  await button(page, 'Thiết lập chấm điểm').click()
  await button(page, 'Nhập danh mục').click()
  await page
    .getByRole('dialog')
    .locator('input[type=file]')
    .setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer: Buffer.from(catalogue) })
  await page.getByLabel('Quyết định ban hành').fill('Quyết định 283/QĐ-UBND')
  await button(page, 'Lưu').click()
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await page.getByText('Số sản phẩm: 3.').waitFor()
  await accessible(page, 'setting up scores')
  await button(page, 'Xác nhận các lựa chọn').click()
  await page.getByText('Đã lưu các lựa chọn.').waitFor()
}

/** She gives herself a task from a document, with its product and quantity. */
async function giveTask(officer) {
  const { page, base } = officer
  const values = { TrichYeu: 'Việc tự giao', NguoiLam: 'dia-chinh' }
  const { id } = await as.post(officer, 'collections/documents/records', { values })
  await page.goto(`${base}/c/documents/r/${id}`)
  await button(page, 'Giao việc').click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('combobox', { name: 'Tính điểm theo danh mục' }).click()
  await page.getByRole('option', { name: /Báo cáo định kỳ/ }).click()
  await dialog.getByLabel('Số đơn vị tính điểm').fill('2')
  await button(dialog, 'Giao việc').click()
  await dialog.waitFor({ state: 'detached' })
}

/** From her first page, she adds a statement and submits. Each click, and each field that she fills, is an action. */
async function submit({ page }) {
  const dialog = page.getByRole('dialog')
  const actions = [
    () => page.getByRole('navigation', { name: 'Các mục' }).locator('a[href="/other"]').click(),
    () => page.getByRole('searchbox', { name: /^Tìm sổ/ }).fill('Kết quả'),
    () =>
      page
        .locator('main a[href="/scores"]')
        .click()
        .then(() => chooseThisMonth(page)),
    () => button(page, 'Thêm việc tự khai').click(),
    () => dialog.getByLabel('Công việc').fill('Báo cáo tháng của tổ'),
    () => dialog.getByRole('combobox', { name: 'Sản phẩm' }).click(),
    () => page.getByRole('option', { name: /DC.05/ }).click(),
    () => button(dialog, 'Lưu').click(),
    () => button(page, 'Gửi phiếu').click(),
    () => button(dialog, 'Gửi phiếu').click(),
  ]
  assert.ok(actions.length <= 10)
  for (const act of actions) await act()
  await page.locator('[data-status="submitted"]').waitFor()
  await page.getByText('Tự khai: Báo cáo tháng của tổ').first().waitFor()
  assert.equal(await button(page, 'Xác nhận phiếu').count(), 0)
}

/** She hands a task over as if she had left. */
async function handOver(chairman, officer) {
  const values = { NoiDung: 'Rà soát mốc giới', NguoiLam: 'dia-chinh', MaSanPham: 'DC.05' }
  const { id, version } = await as.post(chairman, 'collections/tasks/records', { values })
  const rows = [{ collection: 'tasks', id, version }]
  await as.post(officer, 'batches', { action: 'assign', to: 'nong-nghiep', handover: 'left', rows })
}

/** Her first page tells her of the chairman's mark until she has opened the sheet. */
async function readChange({ page }) {
  const notice = page.getByRole('link', { name: /đã điều chỉnh phiếu chấm điểm của bạn/ })
  await notice.click()
  await page.getByText('Cấp trên đã điều chỉnh phiếu này').waitFor()
  await page.goBack()
  await page.getByText('Cấp trên đã điều chỉnh phiếu này').waitFor({ state: 'detached' })
  assert.equal(await notice.count(), 0)
}

async function scoreAMonth({ box }) {
  const chairman = await signIn(box, 'chu-tich')
  const { page, base } = chairman
  await page.goto(`${base}/scores`)
  await page.getByText('chỉ đếm việc, chưa chấm điểm').waitFor()
  await accessible(page, "the chairman's table")
  await setUp(box)

  const values = { NoiDung: 'Báo cáo đất công', NguoiLam: 'dia-chinh', MaSanPham: 'DC.05', SoSanPham: 2 }
  const task = await as.post(chairman, 'collections/tasks/records', { values })
  await as.post(chairman, `collections/tasks/records/${task.id}/moves/approve`, { version: task.version })
  const officer = await signIn(box, 'dia-chinh')
  await giveTask(officer)
  await handOver(chairman, officer)
  await submit(officer)

  await page.goto(`${base}/approvals`)
  await page.getByRole('link', { name: 'Xem phiếu' }).click()
  await page
    .getByRole('row', { name: /Chờ xác nhận/ })
    .getByRole('link')
    .first()
    .click()
  await page.getByRole('row', { name: /Rà soát mốc giới.*Tự chuyển ngày.*không khớp danh sách/ }).waitFor()
  const line = page.getByRole('table', { name: 'Công việc' }).getByRole('row', { name: /Báo cáo đất công/ })
  const sheet = officer.page.url()
  await officer.page.goto(officer.base)
  await button(line, 'Nhận xét').click()
  await page.getByLabel('Số lần sai sót lớn').fill('1')
  await page.getByRole('textbox', { name: 'Lý do' }).fill('Sai diện tích')
  await button(page, 'Lưu').click()
  await line.getByText('Số lần sai sót lớn: 1').waitFor()
  await button(page, 'Xác nhận phiếu').click()
  await page.getByRole('dialog').getByText('Số việc do chính người này ghi').waitFor()
  await page.getByText(/Do chính người này ghi hoặc sửa: .*Số đơn vị tính điểm/).waitFor()
  await page.getByRole('dialog').getByText('Số việc người này tự chuyển').waitFor()
  await accessible(page, 'confirming a score sheet')
  await button(page.getByRole('dialog'), 'Xác nhận phiếu').click()
  await readChange(officer)
  await officer.page.goto(sheet)
  await officer.page.locator('[data-status="confirmed"]').waitFor()
  await accessible(officer.page, 'a confirmed score sheet')
  assert.match(await download(officer.page, button(officer.page, 'Tải mẫu số 01 (Word)')), /^mau-01-.*\.docx$/)

  await page.goto(`${base}/scores`)
  await chooseThisMonth(page)
  await page.getByRole('row', { name: /Đã xác nhận/ }).waitFor()
  await button(page, 'In, Excel').click()
  assert.match(await download(page, page.getByRole('menuitem', { name: /Excel/ })), /\.xlsx$/)
  await officer.page.context().close()
  await page.context().close()
}

export const scenes = [['an officer submits her month, and the chairman confirms it', scoreAMonth]]
