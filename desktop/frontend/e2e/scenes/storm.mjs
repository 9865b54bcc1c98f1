// A storm in a new office without a province: quick totals, the affected households, the update and the relief list.
import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'
import { found, newMachine } from '../secondmachine.mjs'

const press = (within, name) => within.getByRole('button', { name, exact: true }).click()
const input = (page, name) => page.locator(`input[name="${name}"]`)

async function submit(page, name) {
  await press(page.getByRole('dialog'), name)
  await page.getByRole('dialog').waitFor({ state: 'detached' })
}

async function addHouseholds(office) {
  const officer = { name: 'Nông Thị Thử', roles: ['quan-tri', 'mot-cua'], sees_residents: true }
  await as.post(office, 'office/officers/nong-thi-thu', officer, 'PUT')
  const create = (register, values) => as.post(office, `collections/${register}/records`, { values })
  for (const [ChuHo, Thon] of Object.entries({ 'Lò Văn Hòa': 'Nà Pò', 'Vàng A Chu': 'Bản Mới' })) {
    await create('hamlets', { Ten: Thon })
    const { id: Ho } = await create('households', { ChuHo, Thon })
    await create('residents', { Ho, HoTen: ChuHo, QuanHe: 'Chủ hộ', NamSinh: 1961 })
    await create('poverty_reviews', { Ho, Nam: 2026, PhanLoai: 'poor' })
  }
}

async function reportQuickTotals({ page, base }) {
  await page.goto(`${base}/today`)
  await input(page, 'find').fill('thien tai')
  await page.getByRole('option', { name: 'Báo cáo thiên tai' }).click()
  await press(page, 'Báo cáo thiên tai')
  await submit(page, 'Bắt đầu')
  const type = (cell, text) =>
    input(page, cell)
      .fill(text)
      .then(() => page.keyboard.press('Enter'))
  await type('D9', '2 người')
  await type('E15', '450.000.000')
  await page.getByText(/thì cần ghi 450\./).waitFor()
  await type('E15', '450 triệu')
  await page.getByText(/thì cần ghi/).waitFor({ state: 'detached' })
  await press(page, 'Chốt số liệu')
  await submit(page, 'Chốt số liệu')
}

async function listHouseholds({ page }) {
  await press(page, 'Hộ bị thiệt hại')
  await press(page, 'Nhập tay một hộ')
  await input(page, 'ChuHo').fill('lo van hoa')
  await input(page, 'SoKhau').fill('5')
  await input(page, 'MatTich').fill('3')
  await submit(page, 'Lưu')
  await page.getByText(/mất tích chưa được báo cáo/).waitFor()
  await press(page, 'Chọn từ danh sách hộ')
  for (const head of ['Lò Văn Hòa', 'Vàng A Chu']) {
    await page.getByLabel('Tìm chủ hộ').fill(head)
    await page.getByRole('dialog').getByRole('checkbox', { name: head }).check()
  }
  await submit(page, 'Thêm 2 hộ')
  await page.getByText('ghi 2 lần, tính một hộ · khác nhau: Số khẩu, Thôn').waitFor()
  await press(page, 'Lò Văn Hòa')
  await input(page, 'MatTich').fill('1')
  await page.getByRole('checkbox', { name: 'Đúng là một hộ' }).check()
  await submit(page, 'Lưu')
  await page.getByText('ghi 2 lần, tính một hộ', { exact: true }).waitFor()
  await page.getByText(/mất tích chưa được báo cáo/).waitFor({ state: 'detached' })
}

async function printRelief({ page }) {
  await page.getByRole('checkbox', { name: 'mọi dòng' }).check()
  await press(page, 'Ghi cho 2 hộ đã chọn')
  await input(page, 'HoTro').fill('5')
  await press(page, 'Lưu')
  await page.getByText(/xem lại con số và đơn vị tính/).waitFor()
  await input(page, 'HoTro').fill('5.000.000')
  await submit(page, 'Lưu')
  await page.getByText(/2 hộ, hỗ trợ 10\.000\.000 đồng/).waitFor()
  await accessible(page, 'affected households')
  await press(page, 'Lập đợt cấp phát')
  await input(page, 'title').fill('Cứu trợ')
  await page.getByLabel('Chưa phát, sẽ phát trong đợt này').check()
  await submit(page, 'Lưu')
  await press(page, 'In danh sách ký')
  const row = page.locator('[data-paper] tr', { hasText: 'Lò Văn Hòa' })
  assert.match(await row.textContent(), /196155\.000\.000Người nhận: …/) // One of the household is missing.
  assert.match(await page.locator('[data-paper]').textContent(), /CỘNG HÒA XÃ HỘI.*bằng chữ\): Mười triệu đồng\./)
}

async function update({ page, base }) {
  await page.goto(`${base}/today`)
  await page.getByText(/^lần cập nhật tới, hạn/).waitFor()
  await page.getByRole('link', { name: /^Thiệt hại do thiên tai/ }).click()
  await press(page, 'Cập nhật số liệu')
  await page.getByText('Dùng số của danh sách hộ: 1').waitFor()
  assert.equal(await input(page, 'D11').inputValue(), '2')
  await press(page, 'Dùng số của danh sách hộ: 1')
  await page.getByText('Dùng số của danh sách hộ: 1').waitFor({ state: 'detached' })
  await press(page, 'Chốt số liệu')
  await submit(page, 'Chốt số liệu')
  await page.locator('[data-cell="D9"]').getByText('1', { exact: true }).waitFor()
}

async function recount({ page }) {
  const correct = async (values) => {
    await press(page, 'Hộ bị thiệt hại')
    await press(page, 'Lò Văn Hòa')
    for (const [name, value] of Object.entries(values)) await input(page, name).fill(value)
    await submit(page, 'Lưu')
    await page.goBack()
  }
  const shows = (cell, text) => page.locator(`[data-cell="${cell}"]`).getByText(text, { exact: true }).waitFor()
  await correct({ Chet: '1', MatTich: '0' })
  await shows('D8', '1')
  await shows('D9', '0')
  await correct({ Chet: '0' })
  await shows('D8', '0 đến 1')
  await accessible(page, 'a range')
  await press(page, 'Lấy số từ danh sách hộ')
  await press(page, 'Chốt số liệu')
  await submit(page, 'Chốt số liệu')
  await shows('D8', '0')
}

async function storm({ laptop }) {
  const dir = await mkdtemp(join(tmpdir(), 'vungxa-storm-'))
  const machine = await newMachine(process.env.VUNGXA, join(dir, 'office'))
  const office = await as.openOffice(laptop.page.context().browser(), machine.node)
  try {
    await found(office, machine.setup, accessible)
    for (const step of [addHouseholds, reportQuickTotals, listHouseholds, printRelief, update, recount])
      await step(office)
    assert.deepEqual(office.faults, [])
  } finally {
    await office.page.context().close()
    await machine.stop()
    await rm(dir, { recursive: true, force: true })
  }
}

export const scenes = [['a new office reports a storm, counts each household once, and prints the relief list', storm]]
