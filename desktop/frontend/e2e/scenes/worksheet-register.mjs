// The province makes a register from a department's list, and adds up what a commune enters in it.
import { Buffer } from 'node:buffer'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const list = `DANH SÁCH HỘ CÓ GIA SÚC CHẾT RÉT
STT;Họ và tên;Trọng lượng (kg);Thành tiền (đồng)
1;Giàng A Thử;410,5;12.000.000
2;Vàng Thị Mẫu;250,25;6.000.000
3;Lù Thị Ví;;chưa có
;Tổng cộng;660,75;
`
const register = 'Hộ có gia súc chết rét'

const press = (within, name) => within.getByRole('button', { name, exact: true }).click()

async function makeAndSend({ province }) {
  const { page } = province
  await page.goto(`${province.base}/registers/new`)
  const file = { name: 'gia súc.csv', mimeType: 'text/csv', buffer: Buffer.from(list) }
  await page.locator('input[type="file"]').setInputFiles(file)
  await page.getByText('660,75').waitFor()
  await page.getByText(/^Dòng 5 sẽ không nhập được/).waitFor()
  // The file has no total of the amounts, so she asks for one.
  await page.getByRole('checkbox', { name: 'Tổng thành tiền' }).check()
  await page.getByText('18.000.000 đ').waitFor()
  await accessible(page, 'a proposed register')
  await press(page, 'Gửi cả tỉnh')
  await press(page.getByRole('dialog'), 'Gửi')
  await page.getByText('Có bản mới nhất').first().waitFor()
}

async function enterAndAddUp(offices) {
  const { box, province } = offices
  const { page } = box
  await page.goto(`${box.base}/other`)
  await as.fromDirectory(box, register)
  await page.getByText('Sổ này chưa có gì.').waitFor()
  await page.getByRole('button', { name: /^Thêm mới/ }).click()
  await page.getByRole('textbox', { name: 'Họ và tên' }).fill('Lù Văn Thử')
  await page.getByRole('textbox', { name: 'Trọng lượng' }).fill('95,75')
  await page.getByRole('textbox', { name: 'Thành tiền' }).fill('2.500.000')
  await press(page, 'Lưu')
  await page.getByText('95,75 kg').waitFor()

  await as.toSection(province, 'Tổng quan')
  await press(province.page, register)
  for (const sum of ['95,75', '2.500.000'])
    await province.page.locator('[data-figure] [data-value]', { hasText: sum }).first().waitFor()
  // A node answers 503 while it indexes and counts the new register, and the page asks again.
  for (const { faults } of Object.values(offices))
    faults.splice(0, Infinity, ...faults.filter((fault) => !fault.includes('status of 503')))
}

export const scenes = [
  ["the province makes a register from a department's list, and a commune gets it", makeAndSend],
  ["what the commune enters in it is added up in the province's overview", enterAndAddUp],
]
