// The whole loop in a real browser, on three real nodes: an officer's save reaches
// the province and moves a figure, through a cut, a conflict and back.
//
//   VUNGXA=bin/vungxa node e2e/story.mjs
//
// runner.mjs describes the output.
import { Buffer } from 'node:buffer'
import { accessible } from './accessible.mjs'
import * as as from './officer.mjs'
import { runTest, takePictures } from './runner.mjs'

const password = 'một câu dễ nhớ 2026'
const applicant = `Giàng Thử Nghiệm ${Date.now() % 100_000}`
const values = { laptop: 'Sửa Trên Máy Xách Tay', box: 'Sửa Trên Hộp Cơ Quan' }

/** What one step leaves for the next. */
const known = {}

const story = [
  [
    'set a password, sign out, and sign in with it',
    async ({ laptop }) => {
      const { page } = laptop
      await setPassword(page)
      await page.getByRole('button', { name: /^Cán bộ:/ }).click()
      await page.getByRole('menuitem', { name: 'Đăng xuất' }).click()
      await page.getByText('Đã đăng xuất.').waitFor()
      await signInByPassword(laptop)
    },
  ],

  [
    'the province shows the same dossiers, and offers no way to change them',
    async ({ laptop, province }) => {
      await as.toSection(laptop, 'Hồ sơ')
      await as.toSection(province, 'Hồ sơ')
      const totals = async () => [await as.total(laptop), await as.total(province)]
      await as.until(
        'as many dossiers at the province as on the laptop',
        totals,
        ([here, there]) => here > 0 && here === there,
        120_000,
      )
      if ((await province.page.getByRole('button', { name: /^(Thêm mới|Tiếp nhận)$/ }).count()) > 0)
        throw new Error('the province offers to create')
      await as.until(
        'nothing unsent on the laptop',
        () => as.unsent(laptop),
        (n) => n === 0,
        120_000,
      )
      known.received = await as.until(
        'received at the province',
        () => as.figure(province, 'dossiers', 'received'),
        (n) => n !== null,
      )
    },
  ],

  [
    'the laptop has a digit for its numbers',
    async ({ box, laptop }) => {
      const { page } = box
      await as.toSection(box, 'Cài đặt')
      await page.getByRole('link', { name: /^Các máy/ }).click()
      await page.locator('[data-machine] input[aria-label^="Đầu số"][value="2"]').waitFor()
      await as.until(
        'the digit on the laptop',
        () => as.digit(laptop),
        (digit) => digit === 2,
      )
    },
  ],

  [
    'cut the lines of the laptop',
    async ({ laptop }) => {
      await as.setLines(laptop, 'cut')
      await as.line(laptop, 'cut').waitFor()
    },
  ],

  [
    'five receptions on two machines with the line cut: each has its number, a due date and a slip at once',
    async ({ laptop, box }) => {
      const citizens = [
        [laptop, { what: 'khai sinh', name: applicant, number: '004094000118', phone: '0912000118' }],
        [laptop, { what: 'chung thuc ban sao', name: 'Nông Thị Thử', phone: '0912000119' }],
        [box, { what: 'ket hon', name: 'Hoàng Văn Thử', number: '004090000120' }],
        [box, { what: 'khai tu', name: 'Lý Thị Thử' }],
        [laptop, { what: 'tam tru', name: 'Vàng Văn Thử', phone: '0912000121' }],
      ]
      const numbers = []
      for (const [office, citizen] of citizens) {
        await as.toSection(office, 'Hồ sơ')
        const { html, keys } = await as.receive(office, citizen)
        if (keys > 40) throw new Error(`${keys} keys beyond what the citizen says; at most 40 are meant`)
        const number = await as.shownNumber(office)
        const asked = plain(await office.page.locator('[data-field="TenTTHC"] dd').innerText())
        if (!asked.includes(citizen.what)) throw new Error(`${citizen.what} became ${asked}`)
        const slip = await as.readSlip(office, html)
        if (!slip.text.includes(number) || !slip.text.includes(citizen.name) || !slip.code?.includes(number))
          throw new Error(`the slip of ${number} says ${JSON.stringify(slip)}`)
        numbers.push(number)
        if (citizen.name === applicant) known.created = new URL(office.page.url()).pathname
      }
      // A number ends with its day and a serial, which begins again at midnight.
      const laptops = numbers.filter((_, i) => citizens[i][0] === laptop).map((number) => number.split('-').slice(-2))
      const isNext = ([day, serial], i) => Number(serial) === 2001 + i - laptops.findIndex(([other]) => other === day)
      if (new Set(numbers).size !== 5 || !laptops.every(isNext) || !/-1\d{3}$/.test(numbers[2]))
        throw new Error(`the numbers are ${numbers.join(', ')}`)
      await as.openRecord(laptop, known.created)
      if ((await as.tickOfRecord(laptop)) !== 'here') throw new Error('the tick claims more than "saved here"')
      await laptop.page.getByText(/việc đã lưu ở đây, chưa tới tỉnh/).waitFor()
    },
  ],

  [
    'the same request of the same person is pointed out, and what was typed is there after a reload',
    async ({ laptop }) => {
      const { page } = laptop
      await as.toSection(laptop, 'Hồ sơ')
      await page.getByRole('button', { name: /^Tiếp nhận$/ }).click()
      await page.locator('input[name="procedure"]').fill('khai sinh')
      await page.locator('[role="option"][data-first]').first().waitFor()
      await page.keyboard.press('Enter')
      await page.locator('input[name="person-name"]').fill(applicant.toLowerCase())
      await page.locator('[role="option"]', { hasText: applicant }).first().click()
      await page.getByText('Người này vừa nộp hồ sơ cùng thủ tục:').waitFor()
      await page.getByText('Đã lưu nháp.').waitFor()
      await accessible(page, 'reception')
      await page.reload()
      await page.locator(`input[name="person-name"][value="${applicant}"]`).waitFor()
      await page.getByRole('button', { name: 'Nhập lại từ đầu' }).click()
      await page.locator('input[name="procedure"][value=""]').waitFor()
    },
  ],

  [
    'papers are missing: the clock stops, and goes on when they come',
    async ({ laptop }) => {
      const { page } = laptop
      await as.openRecord(laptop, known.created)
      await as.takeStep(laptop, 'papers-missing', { GiayToConThieu: 'Giấy chứng sinh', LyDo: 'Chưa mang theo' })
      await page.getByText('Đang chờ giấy tờ').waitFor()
      await as.takeStep(laptop, 'papers-came')
      await page.locator('main [aria-current="step"]').getByText('Đang xử lý').waitFor()
    },
  ],

  [
    'edit it: saving goes on, and says that it waits',
    async ({ laptop }) => {
      await as.openRecord(laptop, known.created) // the count on the open page may lack the last step's save
      const before = await as.unsent(laptop)
      await as.editField(laptop, 'Số điện thoại', '0912345678')
      await laptop.page.locator('[data-field="SoDienThoai"]').getByText('0912345678').waitFor()
      await as.until(
        'unsent on the laptop',
        () => as.unsent(laptop),
        (n) => n === before + 1,
      )
      if ((await as.tickOfRecord(laptop)) !== 'here') throw new Error('the tick claims more than "saved here"')
    },
  ],

  [
    "a dossier is typed once: copied field by field beside the official page, closed by its code, and followed by that system's list",
    async ({ laptop }) => {
      const { page } = laptop
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
      await page.goto(`${laptop.base}/today/official`)
      await page.getByRole('button', { name: 'Chép từng ô lên Cổng' }).click()
      await page.setViewportSize({ width: 380, height: 768 })
      await page.locator('[data-next-field]:focus').waitFor()
      const id = await page.locator('[data-record]').getAttribute('data-record')
      await accessible(page, 'copying to the portal')
      const next = page.locator('[data-next-field]')
      for (
        let field = await next.getAttribute('data-next-field');
        field !== null;
        field = (await next.count()) === 0 ? null : await next.getAttribute('data-next-field')
      ) {
        await page.keyboard.press('Enter')
        await page.getByText(new RegExp(`Đã chép (${field}\\.|hết)`)).waitFor()
      }
      const due = await page.evaluate(() => globalThis.navigator.clipboard.readText())
      if (!/^\d\d\/\d\d\/\d{4}$/.test(due)) throw new Error(`the last that was copied is ${due}, and no day`)
      await page.evaluate(() => globalThis.navigator.clipboard.writeText(' h01.23-261223-0001\r\n'))
      await page.keyboard.press('Control+V')
      await page.locator(`[data-record]:not([data-record="${id}"])`).waitFor()
      await page.setViewportSize({ width: 1366, height: 768 })
      await page.goto(`${laptop.base}/portal/list`)
      const list =
        'DANH SÁCH HỒ SƠ\nSTT;Số hồ sơ;Người nộp;Email;Tình trạng;Điện thoại\n1;H01.23-261223-0001;;;;0912 000 555\n'
      await page
        .locator('input[type="file"]')
        .setInputFiles({ name: 'danh-sach.csv', mimeType: 'text/csv', buffer: Buffer.from(list) })
      await page.getByRole('button', { name: 'So sánh' }).click()
      await page.getByRole('checkbox', { name: /0912 000 555/ }).check()
      await page.getByRole('button', { name: 'Xong', exact: true }).click()
      await accessible(page, 'a list of the portal')
      await page.getByRole('button', { name: 'Cập nhật 1 hồ sơ' }).click()
      await page.getByRole('button', { name: /^Như lần trước 1/ }).waitFor()
      await as.openRecord(laptop, known.created)
    },
  ],

  [
    'three days later the page says how long the oldest save has waited, in both languages',
    async ({ laptop }) => {
      const { page } = laptop
      const end = await as.daysLater(laptop, 3)
      const standing = page.locator('a[data-unsent]')
      await standing.getByText('Lâu nhất: 3 ngày.').waitFor()
      if (process.env.PICTURES) await takePictures({ laptop }, 'three-days', process.env.PICTURES)
      await as.speak(laptop, 'English')
      await standing.getByText('The oldest: 3 days.').waitFor()
      await as.speak(laptop, 'Tiếng Việt')
      await end()
      await page.reload()
      await page.locator('main dl').first().waitFor()
    },
  ],

  [
    'a typed form asks before it is cancelled, and keeps what was typed',
    async ({ laptop }) => {
      const { page } = laptop
      await page.locator('main h1').focus()
      await page.keyboard.press('e')
      await laptop.page.locator('main form :focus').waitFor()
      await as.input(laptop, 'Địa chỉ').fill('Bản Phố 2')
      await page.keyboard.press('Escape')
      await page.getByRole('dialog', { name: 'Bỏ những gì vừa nhập?' }).waitFor()
      await page.keyboard.press('Enter')
      await page.getByRole('dialog').waitFor({ state: 'detached' })
      if ((await as.input(laptop, 'Địa chỉ').inputValue()) !== 'Bản Phố 2') throw new Error('what was typed is gone')
      await page.keyboard.press('Escape')
      await page.getByRole('dialog').waitFor()
      await page.keyboard.press('Escape')
      await as.input(laptop, 'Địa chỉ').and(page.locator(':focus')).waitFor()
      if ((await page.getByRole('dialog').count()) > 0)
        throw new Error('Escape asks again instead of closing the question')
      await page.keyboard.press('Control+Enter')
      await page.locator('[data-field="DiaChi"]').getByText('Bản Phố 2').waitFor()
    },
  ],

  [
    'the same field is edited on both sides of the cut',
    async ({ laptop, box }) => {
      await as.toSection(box, 'Hồ sơ')
      await box.page.locator('main tbody tr', { hasNotText: 'Thử' }).locator('a').first().click() // both have it
      await box.page.locator('main dl').first().waitFor()
      known.disputed = new URL(box.page.url()).pathname
      await as.openRecord(laptop, known.disputed)
      await as.editField(box, 'Chủ hồ sơ', values.box)
      await as.editField(laptop, 'Chủ hồ sơ', values.laptop)
    },
  ],

  [
    'restore the lines: everything goes out and the ticks move to the province',
    async ({ laptop }) => {
      await as.setLines(laptop, 'restore')
      await as.line(laptop, 'connected').waitFor()
      await as.until(
        'unsent on the laptop',
        () => as.unsent(laptop),
        (n) => n === 0,
        90_000,
      )
      await laptop.page.getByText('Mọi việc đã tới tỉnh.').waitFor()
      await as.openRecord(laptop, known.created)
      await as.until(
        'the tick',
        () => as.tickOfRecord(laptop),
        (tick) => tick === 'province',
      )
    },
  ],

  [
    'an officer is added on the box, and signs in at the laptop by a code that needs no line',
    async ({ box, laptop }) => {
      const { page } = box
      await as.toSection(box, 'Cài đặt')
      await page.getByRole('link', { name: /^Cán bộ/ }).click()
      known.officers = await as.officers(box)
      await page.getByRole('button', { name: 'Thêm cán bộ' }).click()
      await page.getByRole('dialog').getByLabel('Họ tên').fill('Vàng Thị Thử')
      await page.getByRole('checkbox', { name: 'Chuyên môn' }).check()
      await page.getByRole('dialog').getByRole('button', { name: 'Thêm cán bộ' }).click()
      await page.locator('[data-code]').waitFor()
      await accessible(page, 'the sign-in code')
      await page.getByRole('dialog').getByRole('button', { name: 'Đóng' }).last().click()
      await as.toSection(laptop, 'Hồ sơ')
      await as.until(
        'the new officer on the laptop',
        () => as.officers(laptop),
        (n) => n > known.officers,
      )
      await as.setLines(laptop, 'cut')
      await page.locator('[data-officer="vang-thi-thu"]').getByRole('button', { name: 'Cấp mã đăng nhập' }).click()
      await page.getByRole('dialog').getByLabel('Đăng nhập ở máy').click()
      await page.getByRole('option', { name: laptop.node.name }).click()
      await page.getByRole('button', { name: 'Cấp mã', exact: true }).click()
      await as.changeOfficer(laptop, await page.locator('[data-code]').innerText())
      await laptop.page.getByRole('button', { name: 'Cán bộ: Vàng Thị Thử' }).waitFor()
      await laptop.page.getByRole('button', { name: 'Cán bộ: Vàng Thị Thử' }).click()
      await laptop.page.getByRole('menuitem', { name: 'Đăng xuất' }).waitFor()
      if ((await laptop.page.getByText('Cài đặt').count()) > 0) throw new Error('a specialist is shown the settings')
      await laptop.page.keyboard.press('Escape')
      await page.getByRole('dialog').getByRole('button', { name: 'Đóng' }).last().click()
      await as.setLines(laptop, 'restore')
      await laptop.page.getByRole('button', { name: 'Đổi người' }).click()
      await signInByPassword(laptop)
    },
  ],

  [
    'what the office has and the province has not is told so, record by record',
    async ({ laptop, box }) => {
      await as.setLineTo(box, 'province', 'cut')
      await as.openRecord(laptop, known.created)
      await as.editField(laptop, 'Địa chỉ', 'Bản Phố 3')
      await as.until(
        'the tick',
        () => as.tickOfRecord(laptop),
        (tick) => tick === 'office',
      )
      await laptop.page
        .locator('main section[data-tick="office"]')
        .getByText('Máy chính của cơ quan đã nhận. Tỉnh chưa xác nhận.')
        .waitFor()
      await as.until(
        'unsent on the laptop',
        () => as.unsent(laptop),
        (n) => n === 1,
      )
      if (process.env.PICTURES) await takePictures({ laptop, box }, 'office', process.env.PICTURES)
      await as.setLineTo(box, 'province', 'restore')
      await as.until(
        'the tick',
        () => as.tickOfRecord(laptop),
        (tick) => tick === 'province',
      )
    },
  ],

  [
    'the province finds the new dossier without diacritics, and its figure has moved',
    async ({ province }) => {
      await as.toSection(province, 'Hồ sơ')
      await as.search(province, plain(applicant))
      await province.page.locator('main tbody tr', { hasText: applicant }).waitFor()
      await as.until(
        'received at the province',
        () => as.figure(province, 'dossiers', 'received'),
        (n) => n === known.received + 5,
      )
      await province.page.locator('[data-coverage]', { hasText: 'Có số liệu' }).waitFor()
    },
  ],

  [
    'both values of the conflict stand on both pages, with who, where and when',
    async ({ laptop, box }) => {
      for (const office of [laptop, box]) {
        await as.openRecord(office, known.disputed)
        const table = office.page.locator('[data-conflict-of="ChuHoSo"]')
        for (const value of Object.values(values)) await table.locator('tbody tr', { hasText: value }).waitFor()
        await table.getByText('đang hiển thị', { exact: true }).waitFor()
        await office.page.locator('[data-field="ChuHoSo"]').getByText('xung đột').waitFor()
      }
      await as.openInbox(laptop)
      await laptop.page
        .locator(`[data-kind="conflict"][data-record="${as.idOf(known.disputed)}"]`)
        .getByRole('link')
        .click()
      await laptop.page.locator('[data-conflict-of="ChuHoSo"]').waitFor()
      await as.toSection(box, 'Hồ sơ')
      await as.filter(box, 'Có xung đột')
      await box.page.locator(`main tbody a[href="${known.disputed}"]`).waitFor()
    },
  ],

  [
    'a person settles it on the box; the laptop and the province follow',
    async ({ laptop, box, province }) => {
      await as.openRecord(box, known.disputed)
      await box.page
        .locator('[data-conflict-of="ChuHoSo"] tbody tr', { hasText: values.laptop })
        .getByRole('button')
        .click()
      await box.page.getByText('Đã lưu lựa chọn.').waitFor()
      await as.openRecord(province, known.disputed)
      for (const office of [box, laptop, province]) {
        await office.page.locator('[data-conflict-of]').waitFor({ state: 'detached', timeout: 90_000 })
        await office.page.locator('[data-field="ChuHoSo"]').getByText(values.laptop).waitFor()
      }
    },
  ],

  [
    'the history tells both saves, who made them, and what the choice replaced',
    async ({ box }) => {
      const { page } = box
      await as.openHistory(box)
      const saves = page.locator('[data-history="true"] [data-save]')
      await saves
        .first()
        .locator('[data-wrote="ChuHoSo"]', { hasText: values.laptop })
        .locator('[data-replaced]', { hasText: values.box })
        .waitFor()
      for (const value of Object.values(values))
        await saves.locator('[data-wrote="ChuHoSo"]', { hasText: value }).first().waitFor()
      if ((await saves.count()) < 3) throw new Error('the history lacks a save')
    },
  ],

  [
    'delete a dossier with the keyboard, and take that back at once',
    async ({ laptop }) => {
      const { page } = laptop
      await as.openRecord(laptop, known.created)
      await as.deleteRecord(laptop)
      await page.locator('main [data-deleted] button:focus', { hasText: 'Khôi phục' }).waitFor()
      await page.keyboard.press('Enter')
      await page.getByText('Đã khôi phục.').waitFor()
      await page.getByRole('button', { name: 'Sửa: Người nộp' }).waitFor()
    },
  ],

  [
    'a deleted dossier is in no list but that of the deleted, and is restored from it',
    async ({ laptop }) => {
      const { page } = laptop
      await as.deleteRecord(laptop)
      await as.toSection(laptop, 'Hồ sơ')
      await as.search(laptop, applicant)
      await page.getByText('Không tìm thấy kết quả nào.').waitFor()
      await as.filter(laptop, 'Đã xóa')
      await page
        .locator('[data-deleted-list] tbody tr', { hasText: applicant })
        .getByRole('button', { name: /^Khôi phục/ })
        .click()
      await page.getByText('Đã khôi phục.').waitFor()
      await page.locator('[data-deleted-list] tbody tr', { hasText: applicant }).waitFor({ state: 'detached' })
      await page.getByRole('button', { name: 'Bỏ lọc' }).click()
      await as.search(laptop, applicant)
      await page.locator('main tbody tr', { hasText: applicant }).waitFor()
      await as.search(laptop, '')
    },
  ],

  [
    'deleted here and edited there: both inboxes ask a person, and a restoration settles it',
    async ({ laptop, box }) => {
      await as.until(
        'nothing unsent on the laptop',
        () => as.unsent(laptop),
        (n) => n === 0,
      )
      await as.openRecord(box, known.created)
      await as.setLines(laptop, 'cut')
      await as.line(laptop, 'cut').waitFor()
      await as.openRecord(laptop, known.created)
      await as.openRecord(box, known.created)
      await as.deleteRecord(box)
      await as.editField(laptop, 'Số điện thoại', '0987654321')
      await as.setLines(laptop, 'restore')
      const item = `[data-kind="edited"][data-record="${as.idOf(known.created)}"]`
      for (const office of [laptop, box]) {
        await as.openInbox(office)
        await office.page.locator(item).waitFor({ timeout: 90_000 })
      }
      await accessible(box.page, 'inbox')
      if (process.env.PICTURES) await takePictures({ laptop, box }, 'inbox', process.env.PICTURES)
      await as.openRecord(box, known.created)
      await box.page.locator('main [data-deleted="edited"]').waitFor()
      await accessible(box.page, 'edited after deletion')
      await as.openInbox(laptop)
      await laptop.page
        .locator(item)
        .getByRole('button', { name: /^Khôi phục/ })
        .click()
      await laptop.page.locator(item).waitFor({ state: 'detached' })
      await box.page.locator('main [data-deleted]').waitFor({ state: 'detached', timeout: 90_000 })
      await box.page.locator('[data-field="SoDienThoai"]').getByText('0987654321').waitFor()
    },
  ],

  [
    'the result is handed over: it is finished, with its day, and that can be taken back',
    async ({ laptop }) => {
      const { page } = laptop
      await as.openRecord(laptop, known.created)
      await as.takeStep(laptop, 'hand-over')
      await page.locator('main [aria-current="step"]').getByText('Trả kết quả').waitFor()
      await page.locator('[data-field="NgayTra"]').waitFor()
      await page.locator('[data-more-steps]').click()
      await page.getByRole('menuitem', { name: 'Thu hồi bước “Trả kết quả”' }).click()
      await page.getByRole('dialog').getByRole('textbox').fill('Bấm nhầm')
      await page.keyboard.press('Enter')
      await page.getByText('Thu hồi bước “Trả kết quả”: Bấm nhầm').waitFor()
      await page.locator('[data-field="NgayTra"]').waitFor({ state: 'detached' })
      await as.takeStep(laptop, 'hand-over')
      await page.locator('[data-field="NgayTra"]').waitFor()
    },
  ],

  [
    'with eight tabs open one saves, and all show it',
    async ({ laptop }) => {
      const tabs = await as.openTabs(laptop, 8)
      await as.editField(laptop, 'Địa chỉ', 'Bản Phố 8')
      for (const tab of tabs) await tab.locator('[data-field="DiaChi"]').getByText('Bản Phố 8').waitFor()
      for (const tab of tabs) if (tab !== laptop.page) await tab.close()
    },
  ],

  [
    'switch to English and back',
    async ({ laptop }) => {
      const { page } = laptop
      await as.speak(laptop, 'English')
      await page.getByRole('link', { name: 'Dossiers' }).first().waitFor()
      await page.getByRole('button', { name: 'Edit: Applicant' }).waitFor()
      if ((await page.locator('html').getAttribute('lang')) !== 'en')
        throw new Error('the page does not say that it is English')
      await as.speak(laptop, 'Tiếng Việt')
      await page.getByRole('button', { name: 'Sửa: Người nộp' }).waitFor()
    },
  ],

  [
    'get about without a mouse: skip link, rows, help',
    async ({ laptop }) => {
      const { page } = laptop
      await page.goto(`${laptop.base}/c/dossiers`)
      await page.locator('main tbody tr').first().waitFor()
      await page.keyboard.press('ArrowDown')
      await page.locator('main tbody tr a:focus').waitFor()
      await page.keyboard.press('Enter')
      await page.locator('main dl').first().waitFor()
      await page.locator('main h1:focus').waitFor()
      await page.keyboard.press('Escape')
      await page.locator('main tbody tr a:focus').waitFor()
      await page.keyboard.press('?')
      await page.getByRole('dialog', { name: 'Hướng dẫn' }).waitFor()
      await page.keyboard.press('Escape')
      await page.getByRole('dialog').waitFor({ state: 'detached' })
      await page.locator('.skip').focus()
      await page.keyboard.press('Enter')
      await page.locator('main:focus').waitFor()
    },
  ],

  [
    'the search bar, filters, a history, a question and sign-in pass the accessibility rules (WCAG A and AA)',
    async ({ laptop }) => {
      const { page } = laptop
      await page.goto(laptop.base)
      await page.locator('[data-heap]').first().waitFor()
      await page.keyboard.press('/')
      await page.keyboard.type('khai sinh')
      await page.getByRole('listbox').getByRole('option').first().waitFor()
      await accessible(page, 'what the bar finds')
      await page.keyboard.press('Escape')
      await as.toSection(laptop, 'Hồ sơ')
      await page.locator('main tbody tr').first().waitFor()
      await page.getByRole('button', { name: /^Lọc/ }).click()
      await accessible(page, 'list')
      await page.keyboard.press('Escape')
      await as.filter(laptop, 'Đã xóa')
      await page.locator('[data-deleted-list]').waitFor()
      await accessible(page, 'the deleted')
      await page.getByRole('button', { name: 'Bỏ điều kiện Đã xóa' }).click()
      await as.openRecord(laptop, known.created)
      await as.openHistory(laptop)
      await accessible(page, 'record and history')
      await page.locator('main h1').focus()
      await page.keyboard.press('Delete')
      await page.getByRole('dialog').waitFor()
      await accessible(page, 'the question before a deletion')
      await page.keyboard.press('Enter')
      await page.getByRole('dialog').waitFor({ state: 'detached' })
      await page.getByRole('button', { name: /^Cán bộ:/ }).click()
      await page.getByRole('menuitem', { name: 'Đăng xuất' }).click()
      await page.getByText('Đã đăng xuất.').waitFor()
      await accessible(page, 'sign-in')
      await signInByPassword(laptop)
    },
  ],

  [
    'the laptop is lost: the province cuts it off with a reason, and the office hears of it',
    async ({ province, box, laptop }) => {
      const { page } = province
      // A revoked machine ends its sessions, which the browser would log as errors.
      await laptop.page.goto('about:blank')
      await setPassword(page)
      await as.toSection(province, 'Cài đặt')
      await as.fromDirectory(province, 'Máy của các xã')
      await page.getByRole('button', { name: `Thay máy… ${laptop.node.name}` }).click()
      await page.getByLabel('Bị mất hoặc bị trộm').check()
      await page.getByLabel('Lý do').fill('mất ở bến xe')
      await page.getByLabel('Mật khẩu của bạn').fill(password)
      await accessible(page, 'cutting a machine off')
      await page.keyboard.press('Enter')
      await page
        .locator('tr[data-cut="true"]')
        .getByText(/mất ở bến xe/)
        .waitFor()
      await page.getByRole('dialog').getByRole('button', { name: 'Đóng' }).click()
      await as.toSection(box, 'Cài đặt')
      await box.page.getByRole('link', { name: /^Các máy/ }).click()
      await box.page
        .locator('tr', { hasText: laptop.node.name })
        .getByText(/^Đã cắt/)
        .waitFor()
    },
  ],
]

/** Without accents, as people search. */
const plain = (text) =>
  text
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/g, '')
    .replace(/[đĐ]/g, 'd')
    .toLowerCase()

async function setPassword(page) {
  await page.getByRole('button', { name: 'Đặt mật khẩu' }).click()
  await page.getByLabel('Mật khẩu mới', { exact: true }).fill(password)
  await page.getByLabel('Nhập lại mật khẩu mới').fill(password)
  await page.keyboard.press('Enter')
  await page.getByText('Đã đặt mật khẩu.').waitFor()
}

/** The laptop's own officer, who has set a password. */
async function signInByPassword({ page }) {
  await page
    .locator('input[name="officer"]')
    .or(page.getByRole('combobox', { name: 'Cán bộ' }))
    .first()
    .click()
  await page.getByRole('option', { name: 'Hoàng Văn Khiêm' }).click()
  await page.locator('input[name="password"]').fill(password)
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Cán bộ: Hoàng Văn Khiêm' }).waitFor()
}

await runTest(story)
