// A part of a hamlet's list is looked at and imported, and changes nothing the second time.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const list = `DANH SÁCH HỘ MỚI TÁCH THÔN ĐÔNG;;;
STT hộ;Họ và tên;Năm sinh;
;;Nam;Nữ
1;Hà Văn Thử;1994;
;Hà Thị Nghiệm;;25/03/1996
;Hà Văn Sai;31/02/2020;
`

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
  await page
    .getByLabel('Danh sách tính đến ngày')
    .fill(new Date(Date.now() + 7 * 3600_000).toJSON().slice(0, 10).split('-').reverse().join('/'))
  await page.getByRole('status').getByText('1 hộ, 2 người').waitFor()
  await accessible(page, 'importing a list')
  await page.getByRole('button', { name: 'Nhập danh sách' }).click()
  await page.getByText('Đã nhập xong danh sách').waitFor()
  await choose()
  await page.getByText('Danh sách này đã nhập rồi').waitFor()
  assert.deepEqual(officer.faults, [])
  await page.context().close()
}

export const scenes = [["a part of a hamlet's list is imported once, and makes nobody gone", importList]]
