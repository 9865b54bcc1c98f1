// Money is booked, and a recorded date is corrected with a reason.
import assert from 'node:assert/strict'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const daysAgo = (days) => new Date(Date.now() - days * 86_400_000).toISOString()

async function openDossier(box, more) {
  const values = { MaTTHC: '2.000635', Phi: 8000, ...more }
  const { id } = await as.post(box, 'collections/dossiers/records', { values })
  await box.page.goto(`${box.base}/c/dossiers/r/${id}`)
  return id
}

async function refundAtWithdrawal({ box }) {
  const { page } = box
  await openDossier(box, { ChuHoSo: 'Lò Thị Hoàn', NgayThuPhi: daysAgo(5), NguoiThuPhi: 'Hoa' })
  await page.locator('[data-more-steps]').click()
  await page.getByRole('menuitem', { name: 'Việc ít gặp' }).click()
  await page.locator('[data-move="withdraw"]').click()
  await page.getByLabel('Hoàn lại 8.000').check()
  await page.locator('#field-LyDo').fill('Không cần nữa')
  await page.keyboard.press('Control+Enter')
  await page.getByText('Công dân rút hồ sơ: Không cần nữa').first().waitFor()
  await page.locator('[data-held="0"]').waitFor()
  await accessible(page, 'a refunded dossier')
  await page.goto(`${box.base}/cash`)
  await page.getByText(/hoàn tiền .8\.000/).waitFor()
  await accessible(page, 'the cash with a refund')
}

async function payAtHandOverAndCorrectTheDate({ box }) {
  const { page } = box
  const finished = { TrangThaiHoSo: '9', NgayTiepNhan: daysAgo(3), NgayKetThucXuLy: daysAgo(1) }
  await openDossier(box, { ChuHoSo: 'Lò Thị Nộp', ...finished })
  await page.locator('[data-move="hand-over"]').click()
  await page.getByLabel('Thu 8.000').check()
  await page.locator('#field-NgayKetThucXuLy').waitFor({ state: 'detached' })
  await page.keyboard.press('Control+Enter')
  await page.locator('[data-field="NgayTra"]').waitFor()
  await page.locator('[data-held="8000"]').waitFor()

  await page.getByRole('button', { name: 'Sửa: Hồ sơ' }).click()
  await page.locator('#field-NgayKetThucXuLy').fill(`${new Date(daysAgo(2)).toLocaleDateString('en-GB')} 10:00`)
  await page.keyboard.press('Control+Enter')
  await page.getByRole('dialog', { name: 'Đính chính' }).getByRole('textbox').fill('Theo bản giấy')
  await accessible(page, 'the reason for a correction')
  assert.match(box.faults.pop(), /status of 422/) // The node asks for the reason by refusing the first save.
  await page.keyboard.press('Enter')
  await page.getByText(/Đính chính ngày kết thúc xử lý từ .*: Theo bản giấy/).waitFor()
}

async function meetAColleaguesPayment({ box }) {
  const { page } = box
  const id = await openDossier(box, { ChuHoSo: 'Lò Thị Miễn' })
  await page.getByRole('button', { name: 'Thu phí' }).click()
  const dialog = page.getByRole('dialog')
  const url = `${box.base}/api/v0/collections/dossiers/records/${id}`
  const headers = await as.sessionHeaders(box)
  const { version } = await (await page.request.get(url, { headers })).json()
  const values = { NgayThuPhi: daysAgo(0), NguoiThuPhi: 'Vàng A Thu' }
  assert.ok((await page.request.patch(url, { headers, data: { version, values } })).ok())
  await dialog.getByText(/Vàng A Thu đã thu 8\.000/).waitFor()
  await dialog.getByLabel('Tôi đã nhận 8.000').check()
  await accessible(page, 'a second payment')
  await dialog.getByRole('button', { name: 'Lưu' }).click()
  await dialog.waitFor({ state: 'detached' })

  await page.getByRole('button', { name: 'Điều chỉnh phí' }).click()
  await dialog.locator('[name="fee-exemption"]').fill('Nhà bị lũ cuốn')
  await dialog.getByText(/Vàng A Thu đã thu 8\.000/).waitFor()
  await dialog.getByLabel('Hoàn lại 8.000').check()
  await dialog.getByRole('button', { name: 'Lưu' }).click()
  await dialog.waitFor({ state: 'detached' })
  await page.locator('[data-held="0"]').waitFor()
  const { entries } = await (await page.request.get(`${url}/cash`, { headers })).json()
  assert.deepEqual(
    entries.map(({ amount, officer }) => [amount, officer === 'Vàng A Thu']),
    [8000, 8000, -8000, -8000].map((amount, i) => [amount, i === 0]),
  )
}

export const scenes = [
  ['withdrawing a paid dossier refunds its fee in the cash of today', refundAtWithdrawal],
  ['the hand-over takes an unpaid fee, and moving the ending asks for a reason', payAtHandOverAndCorrectTheDate],
  ['a second payment and an exemption name the first payment, and offer the refund', meetAColleaguesPayment],
]
