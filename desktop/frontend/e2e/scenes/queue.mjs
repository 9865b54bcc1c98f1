// The queue on a laptop's screen of 1366 x 768 at 125 %, less the browser's own bars.
import { equal, ok } from 'node:assert/strict'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import { found } from '../joining.mjs'
import { laptop } from '../layout.mjs'
import * as as from '../officer.mjs'

const dossierOf = (ChuHoSo) => ({
  MaTTHC: '1.001193',
  ChuHoSo,
  TrangThaiHoSo: '4',
  NgayTiepNhan: new Date(Date.now() - 60_000).toISOString(),
  NgayHenTra: new Date(Date.now() + 3_600_000).toISOString(),
})

async function expectRowsInSight({ page, base }, rows, name) {
  await page.setViewportSize(laptop)
  await page.goto(`${base}/today`)
  // The chairman's page lists overdue records below his queue, and those may be drawn first.
  const last = page
    .getByRole('table', { name: 'Cần làm' })
    .locator('tr[data-task]')
    .nth(rows - 1)
  await last.waitFor()
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}.png`) })
  const { y, height } = await last.boundingBox()
  ok(y + height <= laptop.height, `row ${rows} ends at ${y + height} px`)
}

async function expectMenuInSight(office, name) {
  const { page, base } = office
  const wide = page.viewportSize()
  await page.setViewportSize(laptop)
  await page.goto(`${base}/other`)
  const menu = page.locator('nav[aria-busy=false]')
  for (const language of ['English', 'Tiếng Việt']) {
    await as.speak(office, language)
    await menu.getByRole('link', { name: language === 'English' ? 'Other registers' : 'Sổ khác' }).waitFor()
    if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}-${language}.png`) })
    equal(await menu.evaluate((nav) => nav.scrollHeight - nav.clientHeight), 0, `${name} scrolls in ${language}`)
  }
  await page.setViewportSize(wide)
}

export const scenes = [
  [
    'the longest menus fit in both languages',
    async ({ box, province }) => {
      await expectMenuInSight(box, 'menu-office')
      await expectMenuInSight(province, 'menu-province')
    },
  ],
  [
    'a new office shows its work below one banner and one line of set-up',
    async ({ box }) => {
      const { office, stop } = await found(process.env.VUNGXA, box.page.context().browser(), '01273')
      try {
        await as.signInByLink(office)
        for (const ChuHoSo of ['Lý Thị Thử', 'Vàng A Mẫu'])
          await as.post(office, 'collections/dossiers/records', { values: dossierOf(ChuHoSo) })
        await expectRowsInSight(office, 2, 'queue-new-office')
        await accessible(office.page, 'the first page of a new office')
        await office.page.getByRole('link', { name: /^Thiết lập văn phòng/ }).click()
        await office.page.getByRole('button', { name: 'Làm ngay: Các bộ phận' }).waitFor()
        await accessible(office.page, 'the checklist of a new office')
      } finally {
        await stop()
      }
    },
  ],
  [
    'the chairman signs from his queue by the keyboard, is told for whom, and opens what lacks an answer',
    async ({ box }) => {
      const wide = box.page.viewportSize()
      await expectRowsInSight(box, 1, 'queue-clerk').finally(() => box.page.setViewportSize(wide))
      const name = 'Sùng Thị Trình Ký'
      const values = dossierOf(name)
      const { id, version } = await as.post(box, 'collections/dossiers/records', { values })
      await as.post(box, `collections/dossiers/records/${id}/moves/submit`, { version, values: {} })
      const death = { ...dossierOf('Lù Văn Thiếu'), MaTTHC: '1.000656', TenNguoiMat: 'Lù A Sử' }
      const undated = await as.post(box, 'collections/dossiers/records', { values: death })
      await as.post(box, `collections/dossiers/records/${undated.id}/moves/submit`, { version: undated.version })
      const { code } = await as.post(box, 'office/officers/chu-tich/code', {})
      const node = { ...box.node, sign_in: `${box.base}/#code=${code}` }
      const chairman = await as.openOffice(box.page.context().browser(), node)
      const { page } = chairman
      await as.signInByLink(chairman)
      await expectRowsInSight(chairman, 1, 'queue-chairman')
      await page.getByRole('button', { name: 'Hiện thêm' }).click()
      const row = page.locator(`[data-task="${id}"]`)
      await row.getByRole('button', { name: 'Ký duyệt' }).press('Enter')
      await page.getByRole('status').getByText(name).waitFor()
      await row.waitFor({ state: 'detached' })
      await page.locator('main tr :focus').waitFor()

      const unanswered = page.locator(`[data-task="${undated.id}"]`)
      await unanswered.getByText(/thiếu ngày mất và 3 mục khác/).waitFor()
      await unanswered.getByRole('button', { name: 'Trả lại để sửa' }).waitFor()
      await unanswered.getByRole('link').press('Enter')
      await page.locator('[data-open-answers="4"]').waitFor()
      await page.getByRole('heading', { level: 1, name: `${undated.values.TenNguoiMat} · Khai tử` }).waitFor()
      await page.locator('[data-move="sign"]').click()
      await page.getByRole('button', { name: 'Vẫn ký duyệt' }).waitFor()
      await page.keyboard.press('Escape')
      await page.getByRole('button', { name: 'Ghi câu trả lời' }).click()
      await page.locator('[name="said-NgayMat"]:focus').fill('31/02/2026')
      await page.keyboard.press('Control+Enter')
      await page.locator('[data-warnings]').getByRole('link', { name: 'Ngày mất' }).waitFor()
      await page.context().close()
    },
  ],
  [
    'neither a held nor a second Enter hands a dossier over past its warning',
    async ({ box }) => {
      const { page, base } = box
      const values = { ...dossierOf('Lù Thị Vội'), MaTTHC: '1.000656', TenNguoiMat: 'Lù A Páo' }
      const { id } = await as.post(box, 'collections/dossiers/records', { values })
      const steps = []
      const noteStep = (request) => request.url().includes('/moves/') && steps.push(request.url())
      page.on('request', noteStep)
      await page.goto(`${base}/c/dossiers/r/${id}`)
      await page.getByRole('button', { name: 'Trả kết quả' }).first().focus()
      await page.keyboard.down('Enter')
      const anyway = page.getByRole('dialog').getByRole('button', { name: 'Vẫn trả kết quả' })
      await anyway.waitFor()
      await page.locator('[role="dialog"] :focus [role="alert"]').waitFor()
      await page.keyboard.up('Enter')
      await page.keyboard.press('Enter')
      await page.keyboard.down('Enter')
      await anyway.focus()
      await page.keyboard.down('Enter') // A key that is down already repeats.
      await page.keyboard.up('Enter')
      await accessible(page, 'the hand-over with a warning')
      if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, 'hand-over.png') })
      equal(steps.length, 0)

      await page.keyboard.press('Enter')
      await anyway.waitFor({ state: 'detached' })
      equal(steps.length, 1)
      await page.locator('main :focus').waitFor()
      page.off('request', noteStep)
    },
  ],
]
