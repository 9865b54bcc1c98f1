// The demo has only the State's nodes. This founds a server of the Party or the Front, and an office that joins it.
import { execFile, spawn } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { end, firstLine } from './demo.mjs'
import * as as from './officer.mjs'

const passphrase = 'một câu dài của tỉnh\n'
const password = 'mùa lúa chín vàng\n'

/** Resolves to {server, office, stop}. Each node is what `vungxa run --json` prints. */
export async function startBody(binary, body) {
  const dir = await mkdtemp(join(tmpdir(), 'vungxa-body-'))
  const children = []
  const stop = async () => {
    await Promise.all(children.map(end))
    await rm(dir, { recursive: true, force: true })
  }
  const command = (node, input, ...words) => {
    const done = promisify(execFile)(binary, [...words, '--dir', join(dir, node)])
    done.child.stdin.end(input)
    return done
  }
  const run = async (node) => {
    const words = ['run', '--dir', join(dir, node), '--listen', '127.0.0.1:0', '--json']
    const child = spawn(binary, words, { stdio: ['ignore', 'pipe', 'pipe'] })
    const said = []
    child.stderr.on('data', (chunk) => said.push(String(chunk)))
    children.push(child)
    return JSON.parse(await firstLine(child, said))
  }
  try {
    const flags = ['--practice', '--organisation', body, '--password-stdin']
    const ofServer = ['--province', '04', '--admin', 'Lò Thị Mẫu', '--listen', '127.0.0.1:0']
    await command('server', password + passphrase, 'province', 'new', ...ofServer, ...flags)
    await command('server', passphrase, 'province', 'admission', 'on')
    const server = await run('server')
    await command('office', password, 'new', '--commune', '01290', '--officer', 'Nông Thị Mẫu', ...flags)
    const office = await run('office')
    const letter = join(dir, 'letter.html')
    await command('server', '', 'province', 'invite', '01290', '--to', letter)
    await command('office', '', 'join', /data-letter="([^"]+)"/.exec(await readFile(letter, 'utf8'))[1], '--yes')
    return { server, office, stop }
  } catch (error) {
    await stop()
    throw error
  }
}

/**
 * Gives a body's office a clerk, a task for each of the two, and a directive without a figure of which its server has
 * sent a reminder. Resolves to the clerk's sign-in code.
 */
export async function giveWork(chair, server) {
  const { officer, code } = await as.post(chair, 'office/officers', { name: 'Vàng A Mẫu', roles: ['can-bo'] })
  const [NgayGiao, Han] = [new Date(), new Date(Date.now() + 86_400_000)]
  const assign = (values) => as.post(chair, 'collections/tasks/records', { values: { NgayGiao, Han, ...values } })
  await assign({ NoiDung: 'Họp thôn', NguoiLam: 'nong-thi-mau' })
  await assign({ NoiDung: 'Tổng hợp ý kiến của các thôn', NguoiLam: officer.id })
  const deadline = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10)
  const draft = { text: 'Thăm các hộ nghèo trước Tết', owner: 'Thường trực', deadline, units: [], aims: [] }
  const { id } = await as.post(server, 'directives', draft)
  await as.post(server, `directives/${id}/remind`, {})
  await chair.page.getByText('Tỉnh đã nhắc').first().waitFor()
  return code
}

/** Returns a fault for each line in which a body's page speaks of dossiers or procedures, which its pack lacks. */
export async function dossierWords(page) {
  const lines = (await page.locator('body').innerText()).split('\n')
  return [...new Set(lines.filter((line) => /hồ sơ|thủ tục/i.test(line)))].map((line) => `it says: ${line}`)
}
