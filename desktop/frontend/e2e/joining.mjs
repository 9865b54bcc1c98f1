// Another office, founded alone, joins the demo's province by its letter.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { end, firstLine } from './demo.mjs'
import * as as from './officer.mjs'

/** As the demo's own key has it. */
const passphrase = 'tỉnh dùng thử'

/** Founds an office and runs it; resolves to it, signed in, and how to end it. */
export async function found(binary, browser, commune) {
  const dir = await mkdtemp(join(tmpdir(), 'vungxa-joins-'))
  const office = join(dir, 'office')
  const founding = spawn(
    binary,
    ['new', '--practice', '--dir', office, '--commune', commune, '--officer', 'Nông Thị Mẫu', '--password-stdin'],
    { stdio: ['pipe', 'ignore', 'inherit'] },
  )
  founding.stdin.end('một mật khẩu dài\n')
  await once(founding, 'exit')
  const child = spawn(binary, ['run', '--dir', office, '--json'], { stdio: ['ignore', 'pipe', 'inherit'] })
  const joined = await as.openOffice(browser, JSON.parse(await firstLine(child, [])))
  const stop = async () => {
    await joined.page.context().close()
    await end(child)
    await rm(dir, { recursive: true, force: true })
  }
  return { office: joined, stop }
}

/** The province prints a letter, the office types its code, and one passphrase lets it in. */
export async function joinByLetter(binary, province, look) {
  const { page } = province
  const { office, stop } = await found(binary, page.context().browser(), '01273')
  try {
    await as.signInByLink(office)
    await as.toSection(province, 'Các xã')
    await page.locator('[data-commune], [data-heap]').first().waitFor()
    await look(page, 'offices')
    await page.getByRole('link', { name: /^Mời các xã/ }).click()
    await page.getByLabel('Tìm xã').fill('thuc phan')
    await page.getByRole('button', { name: 'Mời: Phường Thục Phán' }).click()
    await page.locator('tr[data-state="invited"]').waitFor()
    const [, address, letters] = (await page.locator('iframe[data-slip]').getAttribute('srcdoc')).match(
      /<b>([^<]+\/)<br>([A-Z0-9-]+)<\/b>/,
    )
    await as.toSection(office, 'Cài đặt')
    await as.fromDirectory(office, 'Kết nối với tỉnh')
    await office.page.getByLabel('Mã trên thư mời').fill((address + letters).toLowerCase())
    await office.page.keyboard.press('Enter')
    await office.page.getByText(/còn phải chứng nhận/).waitFor()
    await look(office.page, 'joining')
    await page.locator('input[name="passphrase"]').fill(passphrase)
    await look(page, 'inviting')
    await page.keyboard.press('Enter')
    await page.locator('tr[data-state="joined"]').waitFor()
    await office.page.getByRole('button', { name: 'Kết nối với Tỉnh Cao Bằng' }).click()
    await office.page.getByText('Đã kết nối với Tỉnh Cao Bằng.').waitFor()
    await office.page.getByText('Mọi việc đã tới tỉnh.').waitFor()
  } finally {
    await stop()
  }
}
