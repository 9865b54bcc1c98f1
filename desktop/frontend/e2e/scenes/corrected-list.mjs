// An officer imports a list that is grouped by hamlet, and then its corrected version. The list is model-written.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const list = (digit) => `STT;Họ và tên;Mã TTHC;Điện thoại
I;Thôn Nà Một;;
1;Lù Seo Phừ;1.001193;09120001${digit}1
II;Thôn Nà Hai;;
1;Cư Thị Dủa;1.001193;09120001${digit}2
`

async function tryList({ page, base }, content) {
  await page.goto(`${base}/c/dossiers/import`)
  const file = { name: 'danh-sach.csv', mimeType: 'text/csv', buffer: Buffer.from(content) }
  await page.locator('input[type=file]').setInputFiles(file)
}

async function save({ page }, name) {
  await page.getByRole('button', { name }).click()
  await page.getByText('Đã nhập xong').waitFor()
}

async function importTwice({ box }) {
  const { page } = box
  await tryList(box, list(0))
  await save(box, 'Thêm 2 mục')
  await tryList(box, list(9))
  await page.getByText('0912000101 → 0912000191').waitFor()
  await accessible(page, 'the rows that resemble records')
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, 'similar-rows.png') })
  await page.getByLabel('Với tất cả các dòng này').selectOption('update')
  await page.getByLabel('Cách xử lý dòng 5').selectOption('add')
  await save(box, 'Thêm 1, cập nhật 1')
  const stored = async (text) =>
    (await as.post(box, 'collections/dossiers/search', { text })).items.map(({ values }) => [
      values.Thon,
      values.SoDienThoai,
    ])
  assert.deepEqual(await stored('Lù Seo Phừ'), [['Thôn Nà Một', '0912000191']])
  assert.equal((await stored('Cư Thị Dủa')).length, 2)
}

export const scenes = [['a corrected list keeps its hamlets, and doubles nobody unasked', importTwice]]
