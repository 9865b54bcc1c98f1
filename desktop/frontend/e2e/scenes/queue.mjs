// The queue on a laptop's screen of 1366 x 768 at 125 %, less the browser's own bars.
import { equal, ok } from 'node:assert/strict'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import { found } from '../joining.mjs'
import * as as from '../officer.mjs'

const small = { width: 1093, height: 500 }

const dossierOf = (ChuHoSo) => ({
  MaTTHC: '1.001193',
  ChuHoSo,
  TrangThaiHoSo: '4',
  NgayTiepNhan: new Date(Date.now() - 60_000).toISOString(),
  NgayHenTra: new Date(Date.now() + 3_600_000).toISOString(),
})

async function expectRowsInSight({ page, base }, rows, name) {
  await page.setViewportSize(small)
  await page.goto(`${base}/today`)
  const last = page.locator('[data-task]').nth(rows - 1)
  await last.waitFor()
  await accessible(page, name)
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}.png`) })
  const { y, height } = await last.boundingBox()
  ok(y + height <= small.height, `row ${rows} ends at ${y + height} px`)
}

export const scenes = [
  [
    'a new office shows its work below one banner and one line of set-up',
    async ({ box }) => {
      const { office, stop } = await found(process.env.VUNGXA, box.page.context().browser(), '01273')
      try {
        await as.signInByLink(office)
        for (const ChuHoSo of ['Lý Thị Thử', 'Vàng A Mẫu'])
          await as.post(office, 'collections/dossiers/records', { values: dossierOf(ChuHoSo) })
        await expectRowsInSight(office, 2, 'queue-new-office')
        await office.page.getByText('Những việc đầu tiên').click()
        await office.page.getByRole('button', { name: 'Thêm cán bộ' }).waitFor()
      } finally {
        await stop()
      }
    },
  ],
  [
    'the chairman signs from his queue by the keyboard, and is told for whom',
    async ({ box }) => {
      const wide = box.page.viewportSize()
      await expectRowsInSight(box, 1, 'queue-clerk').finally(() => box.page.setViewportSize(wide))
      const name = 'Sùng Thị Trình Ký'
      const values = dossierOf(name)
      const { id, version } = await as.post(box, 'collections/dossiers/records', { values })
      await as.post(box, `collections/dossiers/records/${id}/moves/submit`, { version, values: {} })
      const { code } = await as.post(box, 'office/officers/chu-tich/code', {})
      const node = { ...box.node, sign_in: `${box.base}/#code=${code}` }
      const chairman = await as.openOffice(box.page.context().browser(), node)
      const { page } = chairman
      await as.signInByLink(chairman)
      await expectRowsInSight(chairman, 1, 'queue-chairman')
      const row = page.locator(`[data-task="${id}"]`)
      await row.getByRole('button', { name: 'Ký duyệt' }).press('Enter')
      await page.getByRole('status').getByText(name).waitFor()
      await row.waitFor({ state: 'detached' })
      equal(await page.locator('[data-next]:focus').count(), 1)
      await page.context().close()
    },
  ],
]
