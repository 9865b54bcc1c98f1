// The demo's province joins a centre. node/systemtest has two provinces, and what must never go up.
import { deepEqual, equal } from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import { end, firstLine } from '../demo.mjs'
import * as as from '../officer.mjs'

const passphrase = 'một câu dài của trung ương'

async function look(page, name) {
  await accessible(page, name)
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}.png`) })
}

const received = (page) =>
  page.locator('[data-figure="all.received"] [data-state="known"]').first().getAttribute('data-value')

async function play(centre, { page, base }) {
  await as.signInByLink(centre)
  await centre.page.getByText('Chưa có tỉnh nào gửi số liệu.').waitFor()
  await as.toSection(centre, 'Các tỉnh')
  await centre.page.getByRole('button', { name: 'Mời: Tỉnh Cao Bằng' }).click()
  const [, address, letters] = (await centre.page.locator('iframe[data-slip]').getAttribute('srcdoc')).match(
    /<b>([^<]+\/)<br>([A-Z0-9-]+)<\/b>/,
  )
  await page.goto(`${base}/settings/centre`)
  const ask = async () => {
    await page.getByLabel('Mã trên thư mời').fill(address + letters)
    await page.keyboard.press('Enter')
  }
  await ask()
  await page.getByText(/^Trung ương đã nhận được yêu cầu/).waitFor()
  await page.getByRole('button', { name: 'Bỏ mã này' }).click() // quicker than waiting until it asks again
  await centre.page.reload()
  await centre.page.getByLabel('Câu mật khẩu của khóa trung ương').fill(passphrase)
  await centre.page.keyboard.press('Enter')
  await centre.page.locator('tr[data-state="joined"]').waitFor()
  await ask()
  await page.getByRole('button', { name: 'Kết nối với Trung ương', exact: true }).click()
  await page.getByLabel(/^Chọn cả/).check()
  await look(page, 'centre-list')
  await page.getByRole('button', { name: /^Gửi \d+ hồ sơ/ }).click()
  await as.toSection(centre, 'Hồ sơ tỉnh gửi')
  await centre.page.locator('main tbody tr', { hasText: 'Xã Bảo Lâm' }).first().waitFor()
  await look(centre.page, 'centre-records')
  await as.toSection(centre, 'Tổng quan')
  await centre.page.locator('tr[data-commune="04"]', { hasText: /\d+ trên 56 xã, tới/ }).waitFor()
  await page.goto(`${base}/kpi?set=operations`)
  await as.until(
    'the same figure at both',
    async () => [await received(centre.page), await received(page)],
    ([there, here]) => there === here,
  )
  await look(centre.page, 'centre-overview')
  deepEqual(centre.faults, [])
}

export const scenes = [
  [
    'the province joins the centre, sees the list, and stands in the overview of the country',
    async ({ province }) => {
      const dir = await mkdtemp(join(tmpdir(), 'vungxa-centre-'))
      const founding = [
        'centre',
        'new',
        '--dir',
        dir,
        '--admin',
        'Lê Thị Mẫu',
        '--listen',
        '127.0.0.1:0',
        '--password-stdin',
      ]
      equal(spawnSync(process.env.VUNGXA, founding, { input: `một mật khẩu dài\n${passphrase}\n` }).status, 0)
      const child = spawn(process.env.VUNGXA, ['run', '--dir', dir, '--listen', '127.0.0.1:0', '--json'], {
        stdio: ['ignore', 'pipe', 'inherit'],
      })
      let centre
      try {
        centre = await as.openOffice(province.page.context().browser(), JSON.parse(await firstLine(child, [])))
        await play(centre, province)
      } finally {
        await centre?.page.context().close()
        await end(child)
        await rm(dir, { recursive: true, force: true })
      }
    },
  ],
]
