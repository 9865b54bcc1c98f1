// A province's members as its administrator sees them: three, one away, the majority lost, recovered, restored.
// The commands for those are taken from the page.
//
//   VUNGXA=bin/vungxa [PICTURES=DIR] node e2e/members.mjs
import { execFileSync, spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { accessible } from './accessible.mjs'
import { launch } from './browser.mjs'
import { end, firstLine } from './demo.mjs'
import * as as from './officer.mjs'

const top = mkdtempSync(join(tmpdir(), 'vungxa-members-'))
const at = (name) => join(top, name)
const passphrase = 'một câu dài của tỉnh\n'
const running = new Map()
const browser = await launch()

const vungxa = (input, ...args) => execFileSync(process.env.VUNGXA, args, { input, encoding: 'utf8', stdio: 'pipe' })
const withKey = (...args) => vungxa(passphrase, ...args, '--password-stdin')

async function run(name) {
  const child = spawn(process.env.VUNGXA, ['run', '--dir', at(name), '--json'], { stdio: ['ignore', 'pipe', 'ignore'] })
  running.set(name, child)
  return JSON.parse(await firstLine(child, []))
}

async function found(name, ...what) {
  vungxa(
    `mật khẩu quản trị\n${passphrase}`,
    ...what,
    '--dir',
    at(name),
    '--admin',
    'Lò Thị Mẫu',
    '--listen',
    '127.0.0.1:0',
    '--password-stdin',
  )
  return run(name)
}

let page
let base
async function open(node) {
  const office = await as.openOffice(browser, node)
  await as.signInByLink(office)
  ;({ page, base } = office)
  await page.goto(`${base}/settings/members`)
}

let n = 0
async function sees(name, ...texts) {
  try {
    for (const text of texts) await page.getByText(text).first().waitFor()
    await accessible(page, name)
  } finally {
    if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${n + 1}.png`) })
  }
  console.log(`ok ${++n} - ${name}`)
}

/** The words of a command that the page shows, with what it leaves to be filled in. */
async function shown(beginning, filled = {}) {
  const text = await page.locator('details[open] code').filter({ hasText: beginning }).first().innerText()
  return text
    .split(' ')
    .slice(1)
    .map((word) => filled[word] ?? word)
}

async function add(name, machine) {
  const { code } = JSON.parse(withKey(...(await shown('member add')), '--json'))
  vungxa('', ...(await shown('member join', { MÃ: code, THƯ_MỤC: at(name), TÊN: machine })), '--listen', '127.0.0.1:0')
  const node = await run(name)
  await page.getByRole('row', { name: new RegExp(`${machine}.*Đang phục vụ`) }).waitFor()
  return node
}

/** Recovering a member ends its sessions, and the page says so. */
async function recover(name) {
  withKey(...(await shown('member recover')))
  await sees('the sign-in page says why the session has ended', 'nên các phiên làm việc trước đó đã kết thúc')
  await open({ ...JSON.parse(vungxa('', 'signin', '--dir', at(name), '--json')), url: base })
}

try {
  await open(await found('one', 'province', 'new', '--practice', '--province', '12', '--machine', 'Sở KHCN'))
  await add('two', 'Văn phòng UBND')
  await sees('two members are told to go on', 'hai máy không an toàn hơn một')
  const third = await add('three', 'Trung tâm dữ liệu')
  const centre = await found('centre', 'centre', 'new', '--practice')
  withKey('centre', 'certify', '--dir', at('centre'))
  vungxa('', 'centre', 'invite', '12', '--dir', at('centre'), '--to', at('letter.html'))
  vungxa(
    '',
    'join',
    /<b>([^<]+\/)<br>([A-Z0-9-]+)<\/b>/
      .exec(readFileSync(at('letter.html'), 'utf8'))
      .slice(1)
      .join(''),
    '--yes',
    '--dir',
    at('one'),
  )
  mkdirSync(at('backups'))
  vungxa('', 'backup', '--dir', at('one'), '--to', at('backups'), '--new-recovery', at('key'))
  await open(third)
  await sees('three members', 'Mọi máy chủ đều làm việc.')

  await end(running.get('one'))
  await sees('one is away', 'Có máy chủ không làm việc.', 'Không phản hồi', /member remove/)
  await end(running.get('two'))
  await page.goto(base)
  await sees('the first page says that the majority is lost', 'không thấy đa số máy chủ')
  await page.getByRole('row').filter({ hasText: 'không thấy đa số máy chủ' }).getByRole('link').click()
  await sees('the steps for that', 'Chờ các máy khác')
  await recover('three')
  await sees('the survivor goes on alone', 'Tỉnh có một máy chủ.')

  await page.getByText('Nếu mọi máy chủ đã mất').click()
  await page.getByText(/^vungxa restore/).scrollIntoViewIfNeeded()
  await sees('the way from a backup')
  const restore = await shown('restore', { NƠI_SAO_LƯU: at('backups'), KHÓA_KHÔI_PHỤC: at('key'), THƯ_MỤC: at('new') })
  await end(running.get('three'))
  vungxa('', ...restore)
  await open(await run('new'))
  await sees('a restored member', 'không thấy đa số máy chủ', 'Chờ các máy khác')
  await recover('new')
  await page.getByText('Tỉnh có một máy chủ.').waitFor()
  await page.goto(`${base}/settings/centre`)
  await sees('it sends to the centre without a new letter', 'Trung ương đã nhận tất cả.')

  vungxa('', 'revoke', 'Tỉnh Lai Châu', '--reason', 'mất cắp', '--dir', at('centre'))
  await sees('a revoked province is led to join again', 'xin thư mời mới', 'Mã trên thư mời')
  await open(centre)
  await sees('the centre has the same page', 'Trung ương có một máy chủ.', /centre member add/)
} finally {
  await browser.close()
  await Promise.all([...running.values()].map(end))
  rmSync(top, { recursive: true, force: true })
}
