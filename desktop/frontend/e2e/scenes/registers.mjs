// A week of the chief of office, with every line cut.
import assert from 'node:assert/strict'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const day = as.dayFromNow
const firstDeadline = day(6) // Midnight may pass before the scenes that use it.
const meeting = 'Họp chuẩn bị hội xuân'
const conclusions = [
  `Dựng sân khấu trước ngày ${firstDeadline}`,
  'Mời nghệ nhân',
  'Dọn bãi đỗ xe',
  'Viết giấy mời',
  'Lập lịch trực',
]
const letters = ['Xin mở lối đi ra suối', 'Xin đo lại nương chè']
const petition = 'Cống tràn trước trạm xá'

/** The chief's own window at the box. */
let chief, page

const press = (name, within = page.locator('main')) => within.getByRole('button', { name, exact: true }).click()
const follow = (name, within = page.locator('main')) => within.getByRole('link', { name }).click()
const arrive = (name) => page.getByRole('heading', { level: 1, name }).waitFor()
const picture = (name) => process.env.PICTURES && page.screenshot({ path: `${process.env.PICTURES}/${name}.png` })

/** Fills a form; a value in brackets is chosen from the field's list. */
async function type(values) {
  for (const [name, value] of Object.entries(values)) {
    const input = page.locator(`#field-${name}`)
    if (Array.isArray(value)) {
      await input.click()
      await page.getByRole('option', { name: value[0] }).click()
    } else await input.fill(value)
  }
}

async function begin(register, values) {
  await as.toSection(chief, register)
  await page.locator('main button[aria-keyshortcuts="n"]').click()
  await type(values)
}

async function save(title) {
  await page.keyboard.press('Control+Enter')
  await arrive(title)
}

async function confirm(name, values) {
  await type(values)
  await press(name, page.getByRole('dialog'))
  await page.getByRole('dialog').waitFor({ state: 'hidden' })
}

/** Takes a step of the record's own, which is a button or an entry of the menu beside the buttons. */
async function step(name, values = {}) {
  const button = page.locator('main').getByRole('button', { name, exact: true })
  const more = page.locator('[data-more-steps]')
  await button.or(more).first().waitFor()
  if ((await button.count()) > 0) await button.click()
  else {
    await more.click()
    await page.getByRole('menuitem', { name, exact: true }).click()
  }
  await confirm(name, values)
}

/** Its button comes with the record's links, which may load after the steps. */
async function makeTask(values = {}, within = undefined) {
  await press('Giao việc', within)
  await confirm('Giao việc', values)
}

export const scenes = [
  [
    'the chief of office notes a meeting with five conclusions, and makes tasks of two',
    async ({ box }) => {
      await as.setLines(box, 'cut')
      const headers = {
        'X-Vungxa-Session': await box.page.evaluate(
          () => JSON.parse(globalThis.sessionStorage.getItem('vungxa.session')).secret,
        ),
      }
      const { code } = await (
        await box.page.request.post(`${box.base}/api/v0/office/officers/chanh-van-phong/code`, { headers, data: {} })
      ).json()
      chief = await as.openOffice(box.page.context().browser(), { ...box.node, sign_in: `${box.base}/#code=${code}` })
      page = chief.page
      await as.signInByLink(chief)
      await begin('Cuộc họp', { Ten: meeting, Ngay: day(0) })
      await save(meeting)
      await step('Ghi kết luận', { NoiDung: conclusions.map((text, i) => `${i + 1}. ${text}`).join('\n') })
      for (const i of [0, 4])
        await makeTask(
          i === 0 ? { NguoiLam: ['Nông Thị Nhung'] } : {},
          page.locator('[data-links] li', { hasText: `${i + 1}.${conclusions[i]}` }),
        )
      await page.getByText('Xong 0/5').waitFor()
    },
  ],

  [
    'two letters of one person and a late petition become tasks with their deadlines',
    async () => {
      for (const text of letters) {
        const due = day(9)
        await begin('Đơn thư', { NguoiGui: 'Sùng A Thử', Loai: ['Kiến nghị'], Han: due, NoiDung: text })
        if (text !== letters[0]) await page.getByRole('link', { name: letters[0] }).waitFor()
        await picture('letter')
        await save(text)
        await makeTask()
        const left = await page
          .locator('[data-links]')
          .getByText(/Còn \d+ ngày/)
          .textContent()
        assert.match(left, day(9) === due ? /Còn 9 ngày/ : /Còn [89] ngày/)
      }
      await begin('Phản ánh', { NoiDung: petition, BoPhan: ['Văn phòng'] })
      await page.getByRole('radio', { name: /^Không khẩn/ }).check()
      await page.getByRole('button', { name: /^Thêm \d+ ô khác$/ }).click()
      await type({ NgayTiepNhan: day(-45) })
      await save(petition)
      await makeTask()
      await page
        .locator('[data-links]')
        .getByText(/^Quá \d+ ngày/)
        .waitFor()
    },
  ],

  [
    'the morning sheet has what is late and what nobody holds',
    async () => {
      await as.toSection(chief, 'Hôm nay')
      const reminders = page.locator('main').getByRole('link', { name: /^Nhắc việc/ })
      await reminders.waitFor()
      await picture('today')
      await reminders.click()
      await page.locator('main [data-reason="nobody"]').getByText(conclusions[4]).waitFor()
      await picture('sheet')
      await page.emulateMedia({ media: 'print' })
      await page
        .locator('[data-paper] [data-reason="overdue"] tr', { hasText: petition })
        .first()
        .getByText('Chủ tịch')
        .waitFor()
      await picture('paper')
      await page.emulateMedia({ media: null })
    },
  ],

  [
    'a deadline is extended, a task approved, and each piece leads back to where it came from',
    async ({ box }) => {
      await as.toSection(chief, 'Nhiệm vụ')
      await as.filter(chief, 'Bộ phận, thôn tôi')
      await picture('list')
      await as.view(chief, 'Sổ in')
      await press('In, Excel')
      await page.getByRole('menuitem', { name: 'In', exact: true }).click()
      await page.locator('[data-paper]').getByText(letters[1]).waitFor({ state: 'attached' })
      await picture('register')
      await as.view(chief, 'Theo trạng thái')
      await page.locator('[data-column="new"]').getByText(petition).hover()
      await page.mouse.down()
      await page.locator('[data-column="accepted"] h2').hover()
      await page.locator('[data-column="accepted"][data-target] h2').hover({ position: { x: 3, y: 3 } })
      await page.mouse.up()
      await page.locator('[data-column="accepted"]').getByText(petition).waitFor()
      await picture('board')
      const origins = page.getByRole('region', { name: 'Nguồn gốc' })
      for (const [text, register] of [
        [letters[0], 'letters'],
        [letters[1], 'letters'],
        [petition, 'petitions'],
      ]) {
        await follow(text)
        await follow(text, origins)
        assert.match(page.url(), new RegExp(`/c/${register}/`))
        await page.evaluate(() => globalThis.history.go(-2))
        await arrive('Nhiệm vụ')
      }
      await follow(conclusions[0])
      await step('Gia hạn', { Han: day(12), LyDo: 'Gỗ về chậm' })
      await page.locator('[data-field="HanDau"]').getByText(firstDeadline).first().waitFor()
      await picture('task')
      await step('Duyệt hoàn thành')
      await follow(meeting, origins)
      await page.getByText('Xong 1/5').waitFor()
      await accessible(page, 'a meeting')
      await picture('meeting')
      box.faults.push(...chief.faults)
      await page.context().close()
      await as.setLines(box, 'restore')
    },
  ],
]
