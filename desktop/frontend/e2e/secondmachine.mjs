// An office is founded on one machine, and another machine joins it: two real nodes, two pages.
import { spawn } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import * as as from './officer.mjs'

export const password = 'mùa lúa chín vàng'

/** Starts the program in a data directory, and doesn't wait for it. */
export function runMachine(binary, dir, ...flags) {
  // Its other machine is called on the loopback: nothing of this leaves the computer.
  const child = spawn(binary, ['run', '--json', '--until-eof', '--network', '127.0.0.1', '--dir', dir, ...flags], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const gone = new Promise((resolve) => child.once('exit', resolve))
  const stop = () => {
    child.stdin.end()
    return gone
  }
  return { output: child.stdout, stop }
}

/** A machine on which nothing is yet; its page is to be opened at `url`. */
export async function newMachine(binary, dir) {
  const { output, stop } = runMachine(binary, dir)
  const line = await new Promise((resolve) => createInterface({ input: output }).once('line', resolve))
  return { node: { role: 'new', url: new URL('/', JSON.parse(line).setup).href }, setup: JSON.parse(line).setup, stop }
}

/** Reads a new recovery sheet off the screen, and types it back. */
async function typeSheetBack(page) {
  const code = await page.locator('main [data-digits]').getAttribute('data-digits')
  await page.getByRole('button', { name: 'Tôi đã in hoặc chép xong' }).click()
  await page.locator('textarea[name="sheet"]').fill(code.replaceAll('-', ' '))
  await page.keyboard.press('Control+Enter')
}

export async function found({ page }, setup, accessible) {
  await page.goto(setup)
  await page.locator('select[name="body"]').selectOption('state')
  await page.locator('input[name="commune"]').fill('bao lam cao bang')
  await page.getByRole('option', { name: /Xã Bảo Lâm/ }).click()
  await page.locator('input[name="officer"]').fill('Nông Thị Thử')
  await page.locator('input[name="post"]').fill('Văn thư')
  await page.locator('input[name="password"]').fill(password)
  await page.locator('input[name="again"]').fill(password)
  await page.locator('input[name="no-backup"]').check()
  await page.keyboard.press('Enter')
  await page.locator('main [data-digits]').waitFor()
  await accessible(page, 'the recovery sheet')
  await typeSheetBack(page)
  await page.getByRole('navigation', { name: 'Các mục' }).waitFor()
}

/** By the code that the second machine shows, until the administrator has signed in there with a code. */
async function joinOffice(first, second, setup, accessible) {
  await second.page.goto(setup)
  const code = await second.page.locator('[data-join-code]').innerText()
  await accessible(second.page, 'the code of a new machine')
  await as.toSection(first, 'Cài đặt')
  await first.page.getByRole('link', { name: /^Các máy/ }).click()
  await first.page.getByRole('button', { name: 'Thêm máy' }).click()
  await chooseBothMachines(first, accessible)
  await first.page.locator('input[name="machine-code"]').fill(code)
  await accessible(first.page, 'adding a machine')
  await first.page.keyboard.press('Enter')
  const [address] = (await first.page.getByText(/gõ địa chỉ/).innerText()).match(/127\.0\.0\.1(:\d+)?/)
  await second.page.getByText('Máy chính không tìm thấy máy này?').click() // There is no discovery on the loopback.
  await second.page.locator('input[name="main-address"]').fill(address)
  await second.page.keyboard.press('Enter')
  await first.page.getByText('Đã đánh dấu Máy số 2').waitFor()
  await first.page
    .getByRole('dialog')
    .getByRole('button', { name: /mã đăng nhập/ })
    .click()
  const signIn = await first.page.locator('[data-code]').innerText()
  await accessible(first.page, 'the code for a marked machine')
  await second.page.getByRole('button', { name: 'Quên mật khẩu?' }).waitFor()
  await second.page.getByText('Đang nhận hồ sơ của văn phòng').waitFor({ state: 'hidden' })
  await second.page.locator('input[name="code"]').fill(signIn)
  await second.page.keyboard.press('Enter')
  await second.page.locator('input[autocomplete="new-password"]').first().waitFor()
}

/** Answers the question that comes before an office's second machine. */
async function chooseBothMachines({ page }, accessible) {
  await page.getByRole('radio', { name: 'Cả máy này và máy mới' }).check()
  await page.locator('input[name="password"]').fill(password)
  await accessible(page, 'the machine for complaints')
  await page.keyboard.press('Enter')
}

export async function addMachine(browser, binary, accessible) {
  const dir = await mkdtemp(join(tmpdir(), 'vungxa-machines-'))
  const machines = await Promise.all(['first', 'second'].map((name) => newMachine(binary, join(dir, name))))
  const pages = []
  try {
    for (const machine of machines) pages.push(await as.openOffice(browser, machine.node))
    await found(pages[0], machines[0].setup, accessible)
    await joinOffice(pages[0], pages[1], machines[1].setup, accessible)
    const faults = pages.flatMap((page) => page.faults)
    if (faults.length > 0) throw new Error(faults.join('\n'))
  } catch (error) {
    for (const [i, { page }] of pages.entries())
      await page.screenshot({ path: join(import.meta.dirname, 'failures', `machine-${i}.png`) })
    throw error
  } finally {
    for (const { page } of pages) await page.context().close()
    await Promise.all(machines.map(({ stop }) => stop()))
    await rm(dir, { recursive: true, force: true })
  }
}
