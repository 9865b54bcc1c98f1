// The short end-to-end test: a dossier is received, edited apart on two machines, and arrives merged at the province.
//
//   VUNGXA=bin/vungxa node e2e/smoke.mjs
//
// runner.mjs describes the output.
import { equal } from 'node:assert/strict'
import { weighFirstPage } from './firstpage.mjs'
import * as as from './officer.mjs'
import { checkFirstReads, checkReadsAfterSaves } from './reads.mjs'
import { runTest } from './runner.mjs'

const name = 'Giàng Thử Nghiệm'
const phone = '0912345678'
const address = 'Bản Phố 2'

/** The path of the dossier's page, which is the same on every machine. */
let dossier

const shown = ({ page }, field, value) => page.locator(`[data-field="${field}"]`).getByText(value)

async function showsBothEdits(office) {
  await shown(office, 'ChuHoSo', name).waitFor()
  await shown(office, 'SoDienThoai', phone).waitFor()
  await shown(office, 'DiaChi', address).waitFor()
  equal(await office.page.locator('[data-conflict-of]').count(), 0, `the ${office.node.role} shows a conflict`)
}

await runTest([
  ["an officer's first page is within its budget, and has no English", ({ laptop }) => weighFirstPage(laptop)],

  ['the first page asks for nothing twice', ({ laptop }) => checkFirstReads(laptop)],

  [
    'a dossier is received on the laptop, and reaches the box and the province',
    async ({ laptop, box }) => {
      await as.toSection(laptop, 'Hồ sơ')
      await as.receive(laptop, { what: 'khai sinh', name, phone: '0912000118' })
      dossier = new URL(laptop.page.url()).pathname
      await laptop.page.locator('main section[data-tick="province"]').waitFor()
      await as.openRecord(box, dossier)
    },
  ],

  [
    'the laptop is disconnected, and each machine edits another field',
    async ({ laptop, box }) => {
      await as.setLines(laptop, 'cut')
      await as.line(laptop, 'cut').waitFor()
      await as.editField(box, 'Địa chỉ', address)
      await as.openRecord(laptop, dossier)
      await as.editField(laptop, 'Số điện thoại', phone)
      await shown(box, 'DiaChi', address).waitFor()
      await shown(laptop, 'SoDienThoai', phone).waitFor()
      equal(await shown(laptop, 'DiaChi', address).count(), 0, "the laptop already has the box's edit")
      equal(await shown(box, 'SoDienThoai', phone).count(), 0, "the box already has the laptop's edit")
    },
  ],

  [
    'the laptop is connected again, and both machines merge the edits',
    async ({ laptop, box }) => {
      await as.setLines(laptop, 'restore')
      await as.openRecord(laptop, dossier)
      for (const office of [laptop, box]) await showsBothEdits(office)
    },
  ],

  [
    'the province shows the merged dossier',
    async ({ province }) => {
      await as.openRecord(province, dossier)
      await showsBothEdits(province)
    },
  ],

  [
    "a colleague's save in another register costs a page little, and one in its own shows",
    ({ laptop, box }) => checkReadsAfterSaves(laptop, box),
  ],
])
