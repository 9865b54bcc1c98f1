// A province of 60 communes that has had a good release, a bad one and a phase: what its roadmap tells.
//
//   VUNGXA=bin/vungxa [PICTURES=DIR] node e2e/roadmap.mjs
import { deepEqual } from 'node:assert/strict'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { accessible } from './accessible.mjs'
import { startDemo } from './demo.mjs'
import * as as from './officer.mjs'

const flags = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--disable-background-networking', '--disable-component-update']

const card = (page, title) => page.locator('[data-rollout]').filter({ hasText: title }).first()
const button = (within, name) => within.getByRole('button', { name })

const scenes = [
  ['the page names the phases, and how each rollout went', async (page) => {
    await page.getByRole('link', { name: 'Lộ trình' }).click()
    await card(page, 'Bản 1.4.0').getByText('đã xong', { exact: true }).waitFor()
    await accessible(page, 'roadmap')
  }],
  ['the bad release says why it stopped', async (page) => {
    await card(page, 'Bản 1.5.0').getByText(/^Tự dừng.*không khởi động được.*máy 1 GB bộ nhớ/).first().click()
    await card(page, 'Bản 1.5.0').getByText('Cho quay về').scrollIntoViewIfNeeded()
  }],
  ['the good one shows who was reached by day', async (page) => {
    await card(page, 'Bản 1.4.0').getByText('Bản 1.4.0').click()
    await card(page, 'Bản 1.4.0').getByText(/^Xong:/).scrollIntoViewIfNeeded()
  }],
  ['a release is sent again, paused, resumed and taken back', async (page) => {
    await button(page, 'Gửi bản 1.5.0 theo đợt').click()
    const again = card(page, 'Bản 1.5.0')
    for (const name of ['Tạm dừng', 'Đi tiếp', 'Quay về như trước']) await button(again, name).click()
    await button(page.getByRole('dialog'), 'Quay về như trước').click()
    await button(page, 'Gửi bản 1.5.0 theo đợt').waitFor()
  }],
]

const demo = await startDemo(process.env.VUNGXA, ['--roadmap'], 15 * 60_000)
let browser
try {
  console.log(`# the demo was ready after ${Math.round(performance.now() / 1000)} s`)
  browser = await chromium.launch({ executablePath: process.env.CHROMIUM || '/usr/bin/chromium', args: flags })
  const province = await as.openOffice(browser, demo.nodes.province)
  await as.signInByLink(province)
  for (const [n, [name, run]] of scenes.entries()) {
    await run(province.page).finally(() => process.env.PICTURES && province.page.screenshot({ path: join(process.env.PICTURES, `${n + 1}.png`) }))
    console.log(`ok ${n + 1} - ${name}`)
  }
  deepEqual(province.faults, [])
} catch (error) {
  console.error(demo.said.join(''))
  throw error
} finally {
  await browser?.close()
  await demo.stop()
}
