// The demo's province joins a centre. node/testkit/systemtest has two provinces, and what must never go up.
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
  await centre.page.getByText('Chưa có tỉnh nào tham gia').waitFor()
  await centre.page.getByRole('link', { name: 'Mời các tỉnh' }).click()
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
  await centre.page.goto(centre.base)
  await centre.page
    .getByRole('row', { name: /1 tỉnh đang chờ chứng nhận/ })
    .getByRole('link')
    .click()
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
  await centre.page.getByRole('columnheader', { name: 'Ngày giải quyết' }).waitFor()
  await look(centre.page, 'centre-records')
  await as.toSection(centre, 'Tổng quan')
  await centre.page.locator('tr[data-commune="04"]', { hasText: /\d+ \/ 56/ }).waitFor()
  for (const name of ['Hoàng Sa', 'Trường Sa']) await centre.page.getByText(name, { exact: true }).waitFor()
  await centre.page.getByRole('link', { name: /^Tỉnh Cao Bằng · / }).focus()
  await look(centre.page, 'centre-tiles')
  await centre.page.getByRole('button', { name: 'Công việc', exact: true }).click()
  await page.goto(`${base}/kpi?set=operations`)
  await as.until(
    'the same figure at both',
    async () => [await received(centre.page), await received(page)],
    ([there, here]) => there === here,
  )
  await look(centre.page, 'centre-overview')
  const complete = async (at) => (await at.locator('main').textContent()).match(/ã đồng bộ (\d+ trên \d+) xã/)?.[1]
  await as.until(
    'the same complete communes at both',
    async () => [await complete(centre.page), await complete(page)],
    ([there, here]) => here !== undefined && there === here,
  )
  await guideRoadmap(centre, { page, base })
  await as.toSection(centre, 'Các tỉnh')
  await centre.page.locator('[data-country] [data-figure] [data-state="known"]').first().waitFor()
  await centre.page.locator('[data-country] [data-gap]').waitFor()
  await look(centre.page, 'centre-first-page')
  await checkWords(centre)
  deepEqual(centre.faults, [])
}

async function guideRoadmap(centre, { page, base }) {
  await as.toSection(centre, 'Lộ trình')
  await centre.page.getByRole('button', { name: 'Đặt mốc' }).click()
  const dialog = centre.page.getByRole('dialog')
  await dialog.getByLabel('Bước', { exact: true }).selectOption('2')
  await dialog.getByLabel('Khu vực III').fill('31/12/2098')
  await dialog.getByLabel('Các xã khác').fill('30/06/2098')
  await look(centre.page, 'centre-target')
  await centre.page.keyboard.press('Enter')
  await centre.page.getByRole('row', { name: /Cao Bằng.*Bước 2 · 30\/06\/2098/ }).waitFor()
  await look(centre.page, 'centre-roadmap')
  await as.until(
    'the target at the province',
    async () => {
      await centre.page.reload()
      return centre.page.getByRole('row', { name: /Cao Bằng/ }).innerText()
    },
    (row) => !row.includes('chưa tới tỉnh'),
  )
  await page.goto(`${base}/roadmap`)
  await page.getByRole('row', { name: /31\/12\/2098.*30\/06\/2098/ }).waitFor()
  await look(page, 'centre-targets-received')
  await page.getByRole('link', { name: 'Xem những gì gửi lên trung ương' }).click()
  await page.getByText(/^Đếm ngày/).click()
  const joined = (at) => at.getByRole('row', { name: /^Xã đã tham gia \d/ }).textContent()
  equal(await joined(page), await joined(centre.page))
}

/** Apart from the country's figures and roadmap, these pages count only silent communes, and name no others. */
async function checkWords({ page, base }) {
  const settings = ['', '/lost', '/addresses', '/officers', '/backup', '/members', '/alarms'].map(
    (part) => `settings${part}`,
  )
  const found = []
  for (const path of [
    '',
    '?view=table',
    'offices/04',
    'reports',
    'directives',
    'rules',
    'other',
    'machine',
    ...settings,
  ]) {
    await page.goto(`${base}/${path}`)
    await page.getByRole('heading', { level: 1 }).waitFor()
    await look(page, `centre-at-${path.replace(/\W/g, '-')}`)
    await page.locator('[data-country]').evaluateAll((all) => all.forEach((one) => (one.style.display = 'none')))
    const lines = (await page.locator('body').innerText()).replace(/Các tỉnh báo có \d+ xã/, '').split('\n')
    found.push(...lines.filter((line) => /xã(?! hội)/i.test(line)).map((line) => `/${path}: ${line}`))
  }
  deepEqual(found, [])
}

export const scenes = [
  [
    'the province joins the centre, sees the list, and stands in the overview of the country',
    async ({ province }) => {
      const dir = await mkdtemp(join(tmpdir(), 'vungxa-centre-'))
      const founding = [
        'centre',
        'new',
        '--practice',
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
