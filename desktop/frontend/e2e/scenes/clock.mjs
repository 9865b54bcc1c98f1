// An office whose clock is far past its last run. It has a node of its own, whose time the scene may move.
import { match } from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'
import { end, firstLine } from '../demo.mjs'
import * as as from '../officer.mjs'

const vungxa = (...args) =>
  execFileSync(process.env.VUNGXA, [...args, '--lang', 'en'], { input: 'một câu dễ nhớ 2026\n', encoding: 'utf8' })

async function answerWronglyAndCorrect(office, dir) {
  const { page, base } = office
  await page.goto(office.node.sign_in)
  const question = page.getByRole('dialog', { name: /^Hôm nay có phải là/ })
  await question.getByText(/đã 40 ngày/).waitFor()
  await accessible(page, 'the question about the date')
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, 'clock.png') })
  match(vungxa('clock', '--dir', dir), /is in doubt/)

  const nextYear = as.dayFromNow(366)
  await question.getByRole('textbox').fill(`${nextYear} 9h`)
  await question.getByText(/Hãy xem lại tháng và năm/).waitFor()
  await question.getByRole('checkbox').check()
  await question.getByRole('textbox').press('Enter')
  await question.waitFor({ state: 'detached' })
  await as.toSection(office, 'Hồ sơ')
  await as.receive(office, { what: 'khai sinh', name: 'Lý Thị Thử' })
  // The dossier's code has the day of its receipt. Its deadline is on that day only if that is a working day.
  const [day, month, year] = nextYear.split('/')
  const inCode = `-${year.slice(2)}${month}${day}-`
  await page.locator('main').getByText(inCode).first().waitFor()

  await page.goto(`${base}/machine`)
  await page.getByRole('button', { name: 'Sửa ngày giờ…' }).click()
  await question.getByRole('button', { name: /Theo đồng hồ của máy này/ }).click()
  await question.waitFor({ state: 'detached' })
  await page.goto(`${base}/settings/acts`)
  await page.getByText(`trước đó Vùng Xa tính là ${nextYear}`).waitFor()
  await acceptProposedDates(office, nextYear)
  if (office.faults.length > 0) throw new Error(office.faults.join('\n'))
}

async function acceptProposedDates({ page }, wrongDay) {
  await page.getByRole('link', { name: 'Ngày cần xem lại' }).click()
  const row = page.locator('[data-reason="wrong"] tbody tr')
  match(await row.innerText(), new RegExp(`Lý Thị Thử.*Nông Thị Mẫu · .*${wrongDay}.*→.*hẹn trả.*→`, 'si'))
  await accessible(page, 'the dates to review')
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, 'redating.png') })
  const dossier = await row.getByRole('link').evaluate((link) => link.href)
  await page.getByRole('button', { name: 'Sửa theo đề nghị (1)' }).press('Enter')
  await page.getByText('Không có ngày nào cần xem lại.').waitFor()
  await page.goto(dossier)
  await page.getByText('Sửa lại ngày giờ do đồng hồ của máy sai').waitFor()
  await page.getByText(`đồng hồ sai ghi ${wrongDay}`).scrollIntoViewIfNeeded()
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, 'redated.png') })
}

export const scenes = [
  [
    'the page asks for the date, and a wrong answer is put right',
    async ({ box }) => {
      const dir = await mkdtemp(join(tmpdir(), 'vungxa-clock-'))
      vungxa('new', '--practice', '--dir', dir, '--commune', '03405', '--officer', 'Nông Thị Mẫu', '--password-stdin')
      const lastRun = new Date(Date.now() - 40 * 86_400_000)
      await writeFile(join(dir, 'clock.json'), JSON.stringify({ time: lastRun, system: lastRun }))
      const child = spawn(process.env.VUNGXA, ['run', '--dir', dir, '--listen', '127.0.0.1:0', '--json'], {
        stdio: ['ignore', 'pipe', 'ignore'],
      })
      let office
      try {
        office = await as.openOffice(box.page.context().browser(), JSON.parse(await firstLine(child, [])))
        await answerWronglyAndCorrect(office, dir)
      } finally {
        await office?.page.context().close()
        await end(child)
        await rm(dir, { recursive: true })
      }
    },
  ],
]
