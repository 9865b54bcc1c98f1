// Tết gifts: a hand-out is made from a list, printed, paid and closed, and the paper agrees with the screen.
import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'
import { found, newMachine } from '../secondmachine.mjs'

const press = (within, name) => within.getByRole('button', { name, exact: true }).click()
const figure = (page, name) => page.getByRole('button', { name })

async function submit(page, name) {
  await press(page.getByRole('dialog'), name)
  await page.getByRole('dialog').waitFor({ state: 'detached' })
}

async function make(office) {
  const { page, base } = office
  const officer = { name: 'Nông Thị Thử', roles: ['quan-tri', 'mot-cua'], sees_residents: true }
  await as.post(office, 'office/officers/nong-thi-thu', officer, 'PUT')
  const create = (register, values) => as.post(office, `collections/${register}/records`, { values })
  await create('hamlets', { Ten: 'Nà Pò' })
  for (const [ChuHo, TinhTrang] of Object.entries({ 'Lý Văn Rạng': 'died', 'Vàng A Chu': 'present' })) {
    const { id: Ho } = await create('households', { ChuHo, Thon: 'Nà Pò' })
    await create('residents', { Ho, HoTen: ChuHo, QuanHe: 'Chủ hộ', NamSinh: 1941, TinhTrang })
    await create('residents', { Ho, HoTen: `${ChuHo} Con`, QuanHe: 'Con', NamSinh: 1971 })
  }
  await page.goto(`${base}/c/households`)
  await press(page, 'Lập đợt cấp phát')
  for (const [name, text] of Object.entries({ title: 'Quà Tết', money: '600.000', quantity: '22,5' }))
    await page.locator(`input[name="${name}"]`).fill(text)
  await page.getByLabel('Hiện vật tính theo số khẩu của hộ').check()
  await submit(page, 'Lưu')
  await figure(page, 'Cả đợt 2 1.200.000 đ · 67,5 kg gạo').waitFor()
  await accessible(page, 'a hand-out')
}

async function pay({ page }) {
  await press(page, 'Chọn người nhận')
  await page.locator('input[name="receiver"]').fill('Lý Văn Rạng Con')
  await page.keyboard.press('Tab')
  await submit(page, 'Lưu thay đổi')
  await figure(page, /^Chưa nhận 2/).click()
  await page.getByRole('checkbox', { name: 'mọi dòng' }).check()
  await press(page, 'Đã phát: 2 dòng')
  await figure(page, 'Đã nhận 2 1.200.000 đ · 67,5 kg gạo').waitFor()
  await press(page, 'Việc khác')
  await page.getByRole('menuitem', { name: 'Khóa đợt' }).click()
  await submit(page, 'Khóa đợt')
  await page.evaluate(() => (window.print = () => {}))
  await press(page, 'In danh sách ký')
  const paper = await page.locator('[data-paper]').textContent()
  assert.match(paper, /Vàng A Chu1941.*Rạng \(đã mất\).*Rạng Con.*1\.200\.00067,5.*Một triệu hai trăm nghìn đồng/)
}

async function gifts({ laptop }) {
  const dir = await mkdtemp(join(tmpdir(), 'vungxa-handouts-'))
  const machine = await newMachine(process.env.VUNGXA, join(dir, 'office'))
  const office = await as.openOffice(laptop.page.context().browser(), machine.node)
  try {
    await found(office, machine.setup, accessible)
    await make(office)
    await pay(office)
    assert.deepEqual(office.faults, [])
  } finally {
    await office.page.context().close()
    await machine.stop()
    await rm(dir, { recursive: true, force: true })
  }
}

export const scenes = [['gifts are listed, paid and closed, and the paper agrees with the screen', gifts]]
