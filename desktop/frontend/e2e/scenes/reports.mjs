// Reports: the province asks, the office checks and sends, the province has the total.
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const button = ({ page }, name) => page.getByRole('button', { name, exact: true })
const shows = ({ page }, cell, text) => page.locator(`[data-cell="${cell}"]`).getByText(text, { exact: true }).waitFor()

async function open({ page }, title) {
  // The entry's name ends with a count while a report is due. Not every role has it in the menu.
  const entry = page.getByRole('navigation', { name: 'Các mục' }).getByRole('link', { name: /^Báo cáo/ })
  if ((await entry.count()) > 0) await entry.click()
  else await as.toSection({ page }, 'Báo cáo')
  if (title) await page.locator('main').getByRole('link', { name: title }).first().click({ timeout: 120_000 })
}

async function type({ page }, cell, text) {
  await page.locator(`input[name="${cell}"]`).fill(text)
  await page.keyboard.press('Enter')
}

async function send(office) {
  await button(office, 'Gửi tỉnh').click()
  await button(office, 'Gửi').click()
  await button(office, 'Gửi tỉnh').waitFor({ state: 'detached' })
}

export const scenes = [
  [
    'the province asks who is missing; the report has filled itself in, and a cell opens its dossiers',
    async ({ box, province }) => {
      await open(province)
      await province.page.getByText('1 trên 1 xã đã gửi').waitFor({ timeout: 120_000 }) // last month's
      await open(province, /^Giải quyết thủ tục/)
      await button(province, 'Nhắc 1 xã chưa gửi').click()
      await open(box)
      await box.page.getByText(/tỉnh nhắc lúc/).waitFor({ timeout: 120_000 })
      await open(box, /^Giải quyết thủ tục/)
      await box.page.getByText('31 trên 37 ô đã tự điền').waitFor()
      await box.page.locator('[data-cell="D10"][data-look="last"]').waitFor()
      const cell = box.page.getByLabel('Hộ tịch, Tiếp nhận, Trực tuyến')
      await cell.click()
      const count = Number(await cell.inputValue())
      await as.until(
        'the dossiers behind the cell',
        () => box.page.locator('[data-card="cell"] a').count(),
        (n) => n > 0 && n === Math.min(count, 30),
      )
      await accessible(box.page, 'report')
    },
  ],

  [
    'the officer types what no register knows and sends; the total has it',
    async ({ box, province }) => {
      await type(box, 'D10', '12 hồ sơ')
      await box.page.getByText('Chỉ ghi số').waitFor()
      for (const [cell, text] of [
        ['D10', '120'],
        ['E10', '30'],
        ['F10', '-'],
      ])
        await type(box, cell, text)
      await shows(box, 'C10', '150')
      await send(box)
      await province.page.getByText('1 trên 1 xã đã gửi').waitFor()
      await shows(province, 'C10', '150')
    },
  ],

  [
    'a workbook is dropped as a template, and the clerk changes what a row counts',
    async ({ box, province }) => {
      const [download] = await Promise.all([box.page.waitForEvent('download'), button(box, 'Mở trong Excel').click()])
      await open(province)
      await button(province, 'Giao báo cáo').click()
      await province.page.locator('input[type="file"]').setInputFiles(await download.path())
      await province.page.getByText(/^Đã dùng lại cách điền/).waitFor()
      await province.page.getByText(/^30 trên 36 ô sẽ tự điền/).waitFor()
      await province.page.locator('button[name="D9"]').click()
      await province.page.getByLabel('Kỳ tính').selectOption('year')
      await province.page.getByText(/^18 trên 36 ô sẽ tự điền/).waitFor() // nor the row of the rest
      await accessible(province.page, 'picker')
      await button(province, 'Xác nhận').click()
      await province.page.getByText(/^30 trên 36 ô sẽ tự điền/).waitFor()
      await province.page.getByLabel('Tên báo cáo').fill('Rà soát hồ sơ')
      await province.page.getByLabel('Hạn gửi').fill('mai 15h')
      await accessible(province.page, 'template')
    },
  ],

  [
    'it reaches the office, which also reports a flood unasked, twice',
    async ({ box, province }) => {
      await button(province, 'Giao cho các xã').click()
      await button(province, 'Xác nhận và giao').click()
      await open(box)
      await box.page.getByRole('link', { name: 'Rà soát hồ sơ' }).waitFor()
      await button(box, 'Báo cáo thiên tai').click()
      await button(box, 'Bắt đầu').click()
      await type(box, 'D11', '40')
      await type(box, 'E15', 'Đang thống kê')
      await send(box)
      await button(box, 'Cập nhật số liệu').click()
      await type(box, 'D11', '65')
      await type(box, 'E16', '1.250,5')
      await send(box)
      await open(province, /^Thiệt hại do thiên tai/)
      await shows(province, 'D11', '65')
      await shows(province, 'E14', '≥ 1.250,5')
    },
  ],

  [
    'two people are missing, and the first page of the province says so',
    async ({ box, province }) => {
      await province.page
        .getByRole('navigation', { name: 'Các mục' })
        .getByRole('link', { name: /^Các xã/ })
        .click()
      await button(box, 'Cập nhật số liệu').click()
      await type(box, 'D9', '2')
      await type(box, 'C34', 'Cần xuồng và nước sạch')
      await send(box)
      await box.page.getByText(/^Chưa thấy tỉnh xác nhận/).waitFor()
      await province.page.getByText(/báo thiên tai: 2 người mất tích, đề nghị hỗ trợ/).waitFor()
    },
  ],

  [
    'the province reads the request, while two machines of the office enter different numbers',
    async ({ box, laptop, province }) => {
      await open(laptop, /^Thiệt hại do thiên tai/)
      await shows(laptop, 'D9', '2')
      for (const [office, houses] of [
        [laptop, '4'],
        [box, '6'],
      ]) {
        await button(office, 'Cập nhật số liệu').click()
        await type(office, 'D15', houses)
        await office.page.locator('[data-cell="D15"][data-look="typed"]').waitFor()
      }
      await send(box)
      await laptop.page
        .locator('[data-cell="D15"]')
        .getByText(/^6 .*; 4 \(bản đang soạn/)
        .waitFor()
      await accessible(laptop.page, 'differences')
      await button(province, 'Xem và xác nhận').click()
      await province.page.getByText('Đề nghị hỗ trợ: Cần xuồng và nước sạch').waitFor()
      await accessible(province.page, 'emergency')
    },
  ],

  [
    'the province acknowledges, and the office sees that',
    async ({ box, province }) => {
      await button(province, 'Xác nhận đã nhận tin').click()
      await province.page.getByText(/báo thiên tai:/).waitFor({ state: 'detached' })
      await province.page.keyboard.press('Escape')
      await box.page.getByText(/^Tỉnh xác nhận đã xem tin khẩn xã gửi/).waitFor()
    },
  ],

  [
    'the clerk sees a trial total of a product, and switches its sum off after an answer has come',
    async ({ box, province }) => {
      await open(province)
      await button(province, 'Giao báo cáo').click()
      const forms = `${import.meta.dirname}/../../../../node/office/reports/form/testdata`
      await province.page.locator('input[type="file"]').setInputFiles(`${forms}/form-people-times-allowance.xlsx`)
      await province.page
        .getByRole('region', { name: /^Tổng hợp thử/ })
        .getByText('18000', { exact: true })
        .waitFor()
      await province.page.getByLabel('Số liệu từ ngày').fill('01/12/2026')
      await province.page.getByLabel('Đến hết ngày').fill('31/12/2026')
      await province.page.getByLabel('Hạn gửi').fill('mai 15h')
      await button(province, 'Giao cho các xã').click()
      await button(province, 'Xác nhận và giao').click()
      await open(box, /^NHU CẦU KINH PHÍ/)
      await type(box, 'C4', '10')
      await type(box, 'D4', '500.000')
      await type(box, 'E4', '12')
      await shows(box, 'F6', '60.000.000')
      await send(box)
      await shows(province, 'F6', '60.000.000')
      await button(province, 'Cách cộng').click()
      await province.page.getByRole('checkbox', { name: /Kinh phí/ }).click()
      await province.page.getByText('Những ô không có số tổng hợp').waitFor()
      await accessible(province.page, 'total')
      await province.page.keyboard.press('Escape')
      await province.page.getByRole('dialog').waitFor({ state: 'hidden' })
    },
  ],
]
