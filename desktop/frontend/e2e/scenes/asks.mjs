// What a province and an office ask of each other, and the province's rules, with and without a line.
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

const press = (where, name) => where.getByRole('button', { name, exact: true }).click()
const field = (where, name) => where.getByRole('textbox', { name, exact: true })

// The demo starts with a rule and a question of its own.
const ourRule = (page) => page.getByRole('row', { name: 'QĐ 12/UBND' })
const question = 'Cầu treo còn đi được không?'

async function call({ page, base }, path, data) {
  const headers = {
    'X-Vungxa-Session': await page.evaluate(
      () => JSON.parse(globalThis.sessionStorage.getItem('vungxa.session')).secret,
    ),
  }
  return page.request.fetch(`${base}/api/v0/${path}`, {
    method: data ? 'POST' : 'GET',
    headers,
    data,
    failOnStatusCode: true,
  })
}

/** Cuts or restores the lines of some machines to the province. */
async function cutOff(machines, cut) {
  for (const machine of machines) {
    const { peers } = await (await call(machine, 'node')).json()
    for (const { device } of peers.filter(({ role }) => role === 'province'))
      await call(machine, `demo/lines/${device}`, { cut })
  }
}

const termOfBirths = async (machine) => (await (await call(machine, 'procedures/1.001193')).json()).term.vi

async function send(page, kind, text = '') {
  await press(page, 'Gửi câu hỏi, lời nhắn')
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('radio', { name: kind }).check()
  await dialog.locator('textarea').fill(text)
  await page.keyboard.press('Control+Enter')
  await dialog.waitFor({ state: 'detached' })
}

export const scenes = [
  [
    'without a line, an officer asks for help and the province queues a question, a backup and a log',
    async ({ laptop, box, province }) => {
      await cutOff([box, laptop], true)
      await as.toSection(province, 'Hỏi đáp')
      await send(province.page, 'Câu hỏi', question)
      await send(province.page, 'Sao lưu ngay')
      await send(province.page, 'Gửi nhật ký máy')
      await province.page.locator('[data-ask="log"]').getByText('chờ kết nối').waitFor()
      const { page } = laptop
      await page.keyboard.press('F1')
      await field(page, 'Bạn đang vướng việc gì?').fill('In phiếu ra chữ bị <b>ô vuông</b>')
      await page.keyboard.press('Escape') // loses nothing
      await page.getByRole('button', { name: /^Nhờ giúp/ }).click()
      await press(page, 'Gửi tỉnh')
      await page.getByRole('dialog').getByText('đã lưu, chưa tới tỉnh').waitFor()
    },
  ],

  [
    'the province tries a new term on an example before it can send it',
    async ({ province }) => {
      const { page } = province
      await as.toSection(province, 'Quy định')
      await press(page, 'Thêm quy định')
      await page.getByRole('menuitem', { name: /^Thủ tục/ }).click()
      await page.getByLabel('Tìm thủ tục có sẵn').and(page.locator('input')).fill('khai sinh')
      await page.getByRole('option', { name: /1\.001193/ }).click()
      await page.locator('#field-DonVi').click()
      await page.getByRole('option', { name: /Ngày làm việc/ }).click()
      await page.locator('#field-ThoiHan').fill('2')
      await field(page, 'Căn cứ').fill('QĐ 12/UBND')
      if (await page.getByRole('button', { name: 'Gửi cả tỉnh' }).isEnabled())
        throw new Error('an untried rule can be sent')
      await page.keyboard.press('Control+Enter')
      await page.getByRole('row', { name: /^Thời hạn trong ngày.* 2 ngày làm việc$/ }).waitFor()
      await accessible(page, 'a new rule')
    },
  ],

  [
    'the line comes back: the office has the rule and replies, and its machines do so by themselves',
    async ({ laptop, box, province }) => {
      const { page } = province
      await press(page, 'Gửi cả tỉnh')
      await ourRule(page)
        .getByRole('button', { name: /^0 trên \d+ xã$/ })
        .waitFor()
      await cutOff([box, laptop], false)
      await laptop.page.getByRole('dialog').getByText('tỉnh đã nhận').waitFor()
      await laptop.page.keyboard.press('Escape')
      await as.openInbox(box)
      await box.page.getByRole('link', { name: /^Tỉnh (hỏi|đề nghị sao lưu)$/ }).click()
      await field(box.page.locator('[data-ask]', { hasText: question }), 'Trả lời').fill('Còn, chỉ xe máy')
      await box.page.keyboard.press('Control+Enter')
      await as.toSection(province, 'Hỏi đáp')
      await page.locator('[data-ask="log"]').getByText('1 đã gửi').waitFor()
      await page
        .locator('[data-ask="backup"]')
        .getByText(/1 (chưa làm được|đã làm)/)
        .waitFor()
      await press(page.getByRole('row', { name: question }), 'Câu hỏi')
      await page.getByRole('dialog').getByText('Còn, chỉ xe máy').waitFor()
    },
  ],

  [
    'the request for help is on the first page of the province, and the answer on the page of the officer',
    async ({ laptop, province }) => {
      const { page } = province
      await page.keyboard.press('Escape')
      await page
        .getByRole('navigation')
        .getByRole('link', { name: /^Các xã/ })
        .click()
      await press(page.getByRole('row', { name: '<b>ô vuông</b>' }), 'Trả lời')
      await page
        .getByRole('dialog')
        .getByText(/ổ đĩa đã dùng \d+ %/)
        .waitFor()
      await field(page, 'Trả lời').fill('Chọn in dạng ảnh trong hộp thoại in.')
      await page.keyboard.press('Control+Enter')
      await as.openInbox(laptop)
      await laptop.page.getByText('Chọn in dạng ảnh').waitFor()
    },
  ],

  [
    'the province sees who has its rule, and the laptop has the new term',
    async ({ laptop, box, province }) => {
      await press(laptop.page, 'Đã đọc')
      await laptop.page.keyboard.press('Escape')
      await as.toSection(province, 'Quy định')
      await ourRule(province.page)
        .getByRole('button', { name: /^1 trên \d+ xã$/ })
        .waitFor()
      await as.openInbox(box)
      await box.page.getByRole('link', { name: /quy định mới/ }).click()
      await box.page.getByRole('row', { name: /QĐ 12\/UBND/ }).waitFor()
      await as.until(
        'the new term on the laptop',
        () => termOfBirths(laptop),
        (term) => term === '2 ngày làm việc',
      )
    },
  ],

  [
    'what the province withdraws leaves the office',
    async ({ laptop, box, province }) => {
      const { page } = province
      await press(ourRule(page), 'Ngừng')
      await press(page, 'Thu hồi')
      await box.page.locator('[data-rule][data-state="withdrawn"]').waitFor()
      await press(box.page, 'Đánh dấu đã xem')
      await as.until(
        'the old term on the laptop',
        () => termOfBirths(laptop),
        (term) => term.startsWith('trong ngày'),
      )
      await as.toSection(province, 'Hỏi đáp')
      if ((await page.locator('[data-ask="backup"]').innerText()).includes('hạn')) {
        await press(page, 'Sao lưu ngay')
        await press(page, 'Thu hồi')
        await page.keyboard.press('Enter')
        await page.getByRole('dialog').getByText('đã thu hồi').waitFor()
        await page.keyboard.press('Escape')
      }
      await box.page.getByRole('link', { name: 'Tỉnh đề nghị sao lưu' }).waitFor({ state: 'detached' })
      await page.getByText('cán bộ đã đọc câu trả lời').waitFor()
    },
  ],

  [
    'the province gives a procedure a new code, and the counter asks the same questions under it',
    async ({ box, province }) => {
      const { page } = province
      await as.toSection(province, 'Quy định')
      await press(page, 'Thêm quy định')
      await page.getByRole('menuitem', { name: /^Thủ tục/ }).click()
      await page.getByLabel('Tìm thủ tục có sẵn').and(page.locator('input')).fill('khai tử')
      await page.getByRole('option', { name: /1\.000656/ }).click()
      await press(page, 'Đổi sang mã mới')
      await page.keyboard.type('9.000656')
      await field(page, 'Căn cứ').fill('QĐ 13/UBND')
      await press(page, 'Thử')
      await page.getByRole('row', { name: 'Tiếp nhận theo mã 1.000656 9.000656' }).waitFor()
      await press(page, 'Gửi cả tỉnh')
      await box.page.getByRole('row', { name: 'QĐ 13/UBND' }).waitFor()
      await as.toSection(box, 'Hôm nay')
      const saved = box.page.waitForRequest(
        (sent) => sent.method() === 'POST' && sent.url().endsWith('/dossiers/records'),
      )
      await as.receive(box, { what: 'khai tu', name: 'Lý Văn Khai' })
      const { MaTTHC, NoiDungKhai } = (await saved).postDataJSON().values
      if (MaTTHC !== '9.000656' || !NoiDungKhai.includes('Ngày mất: để sau'))
        throw new Error(`${MaTTHC} has asked ${NoiDungKhai}`)
      await press(page.getByRole('row', { name: 'QĐ 13/UBND' }), 'Ngừng')
      await press(page, 'Thu hồi')
    },
  ],

  [
    'a rule on the fees of attestations begins with the amounts that ship',
    async ({ province: { page } }) => {
      await press(page, 'Thêm quy định')
      await page.getByRole('menuitem', { name: /^Phí chứng thực chữ ký/ }).click()
      await page.locator('#field-SuaLoi').fill('35000')
      await field(page, 'Căn cứ').fill('QĐ 14/UBND')
      await press(page, 'Thử')
      await page.getByRole('row', { name: /25\.000 đồng 35\.000 đồng$/ }).waitFor()
      await press(page, 'Gửi cả tỉnh')
      await press(page.getByRole('row', { name: 'QĐ 14/UBND' }), 'Ngừng')
      await press(page, 'Thu hồi')
    },
  ],
]
