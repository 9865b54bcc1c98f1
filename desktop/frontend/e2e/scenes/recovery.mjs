// A tab stays open while its node stops, is updated, and comes back locked. Nothing that was typed is lost.
import { deepEqual, equal, ok } from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'
import { found, newMachine, password, runMachine } from '../secondmachine.mjs'

/**
 * Opens a page as if an earlier program had served it: its files have addresses that the node doesn't know. They are
 * answered until the returned function is called, which stands for the update.
 */
async function openInEarlierVersion({ page, base }, path) {
  await page.route('**/assets/earlier/*', async (route) =>
    route.fulfill({ response: await route.fetch({ url: route.request().url().replace('/earlier', '') }) }),
  )
  await page.route(base + path, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: (await response.text()).replaceAll('/assets/', '/assets/earlier/') })
  })
  await page.goto(base + path)
  return () => page.unrouteAll({ behavior: 'wait' })
}

async function unlock(page) {
  await page.getByText('Máy đang khóa', { exact: true }).waitFor()
  await page.locator('input[name="officer"]').fill('Nông Thị Thử')
  await page.locator('input[name="password"]').fill(password)
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Đổi người' }).waitFor()
}

const applicant = (page) => page.locator('input[name="person-name"]')
const showsApplicant = (page, name) => page.locator(`input[name="person-name"][value="${name}"]`).waitFor()
const reloadButton = (page) => page.getByRole('button', { name: 'Tải lại trang' })
const machinesLink = (page) => page.getByRole('link', { name: /^Các máy/ })
const showsMachines = (page) => page.getByRole('heading', { level: 1, name: 'Các máy' }).waitFor()

/** Gives a step a protected office of its own, whose node it can stop and start. */
const inOwnOffice = (step) =>
  async function ({ box }) {
    const dir = await mkdtemp(join(tmpdir(), 'vungxa-recovery-'))
    let machine = await newMachine(process.env.VUNGXA, join(dir, 'node'))
    const desk = await as.openOffice(box.page.context().browser(), machine.node)
    try {
      await found(desk, machine.setup, () => undefined)
      await step(desk, {
        stop: () => machine.stop(),
        start: () => (machine = runMachine(process.env.VUNGXA, join(dir, 'node'), '--listen', new URL(desk.base).host)),
      })
      const unexpected = desk.faults.filter((fault) => !fault.includes('Failed to load resource'))
      deepEqual(unexpected, [])
    } catch (error) {
      await desk.page.screenshot({ path: join(import.meta.dirname, '../failures/recovery.png') })
      throw error
    } finally {
      await desk.page.context().close()
      await machine.stop()
      await rm(dir, { recursive: true, force: true })
    }
  }

export const scenes = [
  [
    'what is typed during an update outlasts the lock, a missing language and the reload',
    inOwnOffice(async (desk, node) => {
      const { page } = desk
      const update = await openInEarlierVersion(desk, '/c/dossiers/new')
      await applicant(page).fill('Lò Thị')
      await page.getByText('Đã lưu nháp.').waitFor()
      await update()
      await node.stop()
      await applicant(page).fill('Lò Thị Nháp')
      await as.speak(desk, 'English')
      await reloadButton(page).click()
      await page.getByText('trang vẫn được giữ nguyên').waitFor()
      await accessible(page, 'a missing part')

      node.start()
      await page.getByText('Máy đang khóa', { exact: true }).waitFor()
      await reloadButton(page).click()
      await page.getByText('có thể chưa được lưu').waitFor()
      const stored = await page.evaluate(() => JSON.stringify([globalThis.sessionStorage, globalThis.localStorage]))
      ok(!stored.includes('Lò Thị'), 'the browser stores what was typed')

      await unlock(page)
      await Promise.all([page.waitForEvent('load'), reloadButton(page).click()])
      await showsApplicant(page, 'Lò Thị Nháp')
      await as.speak(desk, 'English')
      await page.getByRole('button', { name: 'Park' }).waitFor()
    }),
  ],

  [
    'after an update, the next page opens by itself, and the form that was left keeps its last keys',
    inOwnOffice(async (desk) => {
      const { page } = desk
      const update = await openInEarlierVersion(desk, '/c/dossiers/new')
      await applicant(page).waitFor()
      await update()
      await applicant(page).fill('Vàng A Thử')
      await as.toSection(desk, 'Cài đặt')
      await Promise.all([page.waitForEvent('load'), machinesLink(page).click()])
      await showsMachines(page)
      await page.goBack()
      await page.goBack()
      await showsApplicant(page, 'Vàng A Thử')
    }),
  ],

  [
    'a page that is opened while the node restarts comes after the unlock',
    inOwnOffice(async ({ page }, node) => {
      await as.toSection({ page }, 'Cài đặt')
      await machinesLink(page).waitFor()
      await node.stop()
      await machinesLink(page).click()
      await reloadButton(page).waitFor()
      await Promise.all([page.waitForEvent('load'), node.start()])
      await unlock(page)
      await showsMachines(page)
    }),
  ],

  [
    'a page that never arrives reloads the tab once, and then waits for her',
    inOwnOffice(async ({ page, base }) => {
      await as.toSection({ page }, 'Cài đặt')
      const index = await (await page.request.get(base)).text()
      await page.route('**/assets/*.js', (route) =>
        index.includes(new URL(route.request().url()).pathname) ? route.continue() : route.abort(),
      )
      let attempts = 0 // Each begins by asking whether the node answers.
      page.on('request', (request) => request.method() === 'HEAD' && attempts++)
      await Promise.all([page.waitForEvent('load'), machinesLink(page).click()])
      await reloadButton(page).waitFor()
      await accessible(page, 'a missing page')
      equal(attempts, 1)
      await page.unrouteAll()
      await reloadButton(page).press('Enter')
      await showsMachines(page)
    }),
  ],
]
