// A chairman's Monday, at a commune with no line and at the province.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const press = (within, name) => within.getByRole('button', { name, exact: true }).first().click()
const panel = (page, name) => page.getByRole('region', { name })
const value = async (page, id) =>
  Number(await page.locator(`[data-figure="${id}"] [data-value]`).first().getAttribute('data-value'))
const picture = (page, name) => process.env.PICTURES && page.screenshot({ path: `${process.env.PICTURES}/${name}.png` })
const vungxa = ({ node }, ...args) =>
  execFileSync(process.env.VUNGXA, [...args, '--dir', node.dir], { encoding: 'utf8' })

const ofProvince = 'Trả hồ sơ đúng hẹn trong toàn tỉnh'
let chairman

/** Returns what waits behind the page's link to how it counts. */
async function method(page) {
  await page.locator('[data-caveats]').click()
  await page.locator('[role="dialog"] details').evaluateAll((topics) => topics.forEach((one) => (one.open = true)))
  const text = await page.getByRole('dialog').innerText()
  await page.keyboard.press('Escape')
  return text
}

/** Issues a directive from a figure's page. It is dated a month ago, so its effect can be seen. */
async function issue(page, text) {
  await press(page, 'Ra chỉ đạo')
  await page.getByLabel('Nội dung').fill(text)
  await page.getByLabel('Người chịu trách nhiệm').first().fill('Trưởng bộ phận một cửa')
  const [given, dayBefore] = [-31, -32].map(as.dayFromNow)
  await page.getByLabel('Ngày giao').fill(given)
  await page.getByText(new RegExp(`^Mốc .*${dayBefore}: \\d`)).waitFor()
  await picture(page, 'issue')
  await press(page, 'Ban hành')
  await page.locator('[data-verdict]').waitFor()
  return method(page)
}

export const scenes = [
  [
    'with no line, the chairman reads the morning, approves, and shows it in the meeting and on A4',
    async ({ box }) => {
      await as.until(
        'the records at the province',
        () => as.unsent(box),
        (n) => n === 0,
        240_000,
      )
      await as.setLines(box, 'cut')
      chairman = await as.openOffice(box.page.context().browser(), {
        ...box.node,
        sign_in: /http\S+/.exec(vungxa(box, 'signin', '--officer', 'chu-tich'))[0],
      })
      const { page } = chairman
      await as.signInByLink(chairman)
      await page.locator('[data-figure="dossiers.punctual"] [role="img"]').waitFor()
      await page.locator('[data-coverage="incomplete"]').waitFor()
      assert.match(await method(page), /chưa gửi số liệu từ/)
      await panel(page, 'Trễ lâu nhất').locator('[data-task]').first().waitFor()
      await page.locator('[data-findings]').waitFor()
      const explained = JSON.parse(vungxa(box, 'kpi', 'explain', 'dossiers.open', '--records', '5000', '--json'))
      assert.equal(explained.records.length, await value(page, 'dossiers.open'))
      for (const part of [
        '[data-figure="all.overdue"]',
        '[data-findings]',
        'table[aria-label="Cần làm"] [data-task]',
      ]) {
        const { y, height } = await page.locator(part).first().boundingBox()
        assert.ok(y + height <= 768, `${part} is on the first screen`)
      }
      const deadlines = await page
        .locator('main :is([data-column="due"], [data-due])')
        .evaluateAll((cells) => cells.map((cell) => Math.round(cell.getBoundingClientRect().left)))
      assert.equal(new Set(deadlines).size, 1, `the deadlines begin at ${deadlines.join(', ')} px`)
      await picture(page, 'morning')

      const queue = page.getByRole('table', { name: 'Cần làm' })
      const shown = await page.locator('[data-task]').evaluateAll((rows) => rows.map((row) => row.dataset.task))
      assert.deepEqual(shown, [...new Set(shown)])
      const row = queue.locator('[data-task]', { has: page.getByRole('button', { name: /^(Ký duyệt|Duyệt)/ }) }).first()
      const waiting = await row.getAttribute('data-task')
      await row.locator('[data-next]').click()
      await queue.locator(`[data-task="${waiting}"]`).waitFor({ state: 'detached' })

      const pdf = await page.pdf({
        preferCSSPageSize: true,
        ...(process.env.PICTURES && { path: `${process.env.PICTURES}/morning.pdf` }),
      })
      assert.match(pdf.toString('latin1'), /MediaBox \[0 0 59[45][.\d]* 84[12]/)
      assert.match(pdf.toString('latin1'), /\/Count 1\b/, 'one sheet')
      await page.emulateMedia({ media: 'print' })
      await page.locator('[data-coverage="incomplete"]').waitFor()
      await page.emulateMedia({ media: null })
      await press(page, 'Họp giao ban')
      await page.getByRole('navigation', { name: 'Các mục' }).waitFor({ state: 'hidden' })
      await queue.waitFor({ state: 'hidden' })
      await picture(page, 'meeting')
      await press(page, 'Kết thúc họp')
    },
  ],

  [
    'a record that fails a rule of quality is one click away, and is mended there',
    async () => {
      const { page } = chairman
      await as.toSection(chairman, 'Tổng quan')
      await press(page, 'Chất lượng dữ liệu')
      const before = await value(page, 'quality.score')
      await page.locator('[data-figure="quality.score"] a').click()
      const row = panel(page, 'Chỗ cần sửa').locator('[data-task]', { hasText: /ngày kết thúc.*trạng thái/i })
      await row.first().waitFor()
      await picture(page, 'quality')
      await press(row, 'Sửa')
      await page.locator('#field-TrangThaiHoSo').click()
      await page.getByRole('option', { name: 'Đã xử lý xong' }).click()
      await press(page.getByRole('dialog'), 'Sửa')
      await as.until(
        'a better score',
        () => value(page, 'quality.score'),
        (score) => score > before,
      )
    },
  ],

  [
    'a directive on one procedure shows before and after, beside the others',
    async () => {
      const { page } = chairman
      await as.toSection(chairman, 'Tổng quan')
      await page.locator('[data-period]').click()
      await press(page, 'Kỳ trước')
      await page.keyboard.press('Escape')
      await picture(page, 'overview')
      await page.getByRole('button', { name: /^Xem chi tiết \(/ }).click()
      await page.locator('[data-figure="dossiers.on_time"] a').click()
      await page.getByRole('img', { name: /mức thường lệ: / }).waitFor()
      await press(page, 'Lĩnh vực')
      await panel(page, 'Chia theo').locator('[data-key="Hộ tịch"]').waitFor()
      await page.locator('[data-parts]', { hasText: 'Thay đổi chung so với kỳ trước' }).waitFor()
      assert.match(await method(page), /Mức thường lệ là từ.*tùy cả tỷ lệ lẫn lượng việc/s)
      await press(page, 'Loại việc')
      await page.locator('[data-key="2.000815"] button').click()
      await page.locator('[data-key="2.000815"][aria-current="true"]').waitFor()
      await accessible(page, 'figure')
      await picture(page, 'figure')
      assert.match(
        await issue(page, 'Trả bản sao chứng thực trong ngày'),
        /Ở nơi nhận chỉ đạo.*Ở nơi không có chỉ đạo.*không chứng minh/,
      )
      await page.getByRole('img', { name: /^Ban hành/ }).waitFor()
      await picture(page, 'directive')
    },
  ],

  [
    "the province's directive waits for the line, is acknowledged and becomes a task",
    async ({ box, laptop, province }) => {
      await as.setLines(laptop, 'cut')
      await as.toSection(province, 'Tổng quan')
      // A line that has just been cut is no gap: the commune is still within its rhythm of contact.
      await province.page.getByText(/^Có số liệu: [01] trên 1 xã$/).waitFor()
      await panel(province.page, 'So sánh các xã').locator('[data-commune="01290"]').waitFor()
      await picture(province.page, 'province')
      await panel(province.page, 'So sánh các xã').getByRole('link', { name: 'Xem chi tiết' }).click()
      await issue(province.page, ofProvince)
      await province.page.getByText('Chưa tới xã').first().waitFor()
      for (const office of [box, laptop]) await as.setLines(office, 'restore')

      const { page } = chairman
      await as.toSection(chairman, 'Hôm nay')
      await page.getByRole('link', { name: ofProvince }).click()
      await press(page, 'Xác nhận đã nhận')
      await press(page, 'Giao việc')
      await press(page.getByRole('dialog'), 'Giao việc')
      await panel(province.page, 'Nơi nhận')
        .locator('tr', { hasText: /xác nhận lúc.*1 việc, xong 0/ })
        .waitFor()
      assert.deepEqual(chairman.faults, [])
      await page.context().close()
    },
  ],
]
