// A dossier goes to the test authority: refused, then its answer lost, then confirmed.
import { spawn } from 'node:child_process'
import { accessible } from '../accessible.mjs'
import { end, firstLine } from '../demo.mjs'
import * as as from '../officer.mjs'

const press = (where, name) => where.getByRole('button', { name, exact: true }).click()
const card = ({ page }, state) => page.locator(`[data-submission="${state}"]`)

let authority

export const scenes = [
  [
    'submissions are off until the province names an address',
    async ({ province }) => {
      authority = spawn(process.env.VUNGXA, ['test-authority', '--json', '--faults', 'refuse,lose-answer'], {
        stdio: ['ignore', 'pipe', 'inherit'],
      })
      process.once('exit', () => authority.kill())
      const set = JSON.parse(await firstLine(authority, []))
      authority.stdout.destroy()
      authority.unref()
      const { page } = province
      await page.goto(`${province.base}/settings/submissions`)
      await page.getByRole('cell', { name: 'Không gửi' }).waitFor()
      await page.locator(`[data-adapter="${set.adapter}"]`).getByText('chưa từng chạy với Cổng thật').waitFor()
      await press(page, 'Đổi: Kiểu kết nối')
      await page.getByRole('combobox', { name: 'Kiểu kết nối' }).selectOption(set.adapter)
      const typed = {
        'Địa chỉ đăng nhập': set.sign_in,
        'Địa chỉ dịch vụ': set.address,
        'Tài khoản': set.user,
        'Mật khẩu': set.password,
        'Mã đơn vị': set.unit,
      }
      for (const [label, text] of Object.entries(typed)) await as.input(province, label).fill(text)
      await page.keyboard.press('Enter')
      await page.getByText(/^Cổng trả lời lúc/).waitFor()
      await accessible(page, 'submissions')
    },
  ],

  [
    'an officer submits a dossier, and reads why it was refused',
    async ({ box }) => {
      const headers = {
        'X-Vungxa-Session': await box.page.evaluate(
          () => JSON.parse(globalThis.sessionStorage.getItem('vungxa.session')).secret,
        ),
      }
      const values = {
        MaTTHC: '1.001193',
        ChuHoSo: 'Lý Thị Liên Thông',
        NgayTiepNhan: '2026-01-05T02:00:00Z',
        NgayHenTra: '2026-01-06T02:00:00Z',
        NgayKetThucXuLy: '2026-01-05T03:00:00Z',
        NgayTra: '2026-01-05T03:00:00Z',
        TrangThaiHoSo: '10',
      }
      await box.page.request.post(`${box.base}/api/v0/collections/dossiers/records`, {
        headers,
        data: { values },
        failOnStatusCode: true,
      })
      await box.page.goto(`${box.base}/today/official`)
      await box.page.getByRole('button', { name: /^Gửi liên thông \d+ hồ sơ$/ }).waitFor()
      await box.page.getByRole('link', { name: values.ChuHoSo }).click()
      await press(card(box, 'unsent'), 'Gửi liên thông')
      await card(box, 'refused').getByText('không thuộc thẩm quyền').waitFor()
    },
  ],

  [
    'sent again, its answer is lost; the province asks, and the dossier waits no longer',
    async ({ box, province }) => {
      const id = as.idOf(box.page.url())
      await press(card(box, 'refused'), 'Gửi lại')
      await card(box, 'confirmed')
        .getByText(/^Z98\.98-\d{6}-0001$/)
        .waitFor()
      await box.page.goBack()
      await box.page.getByRole('table', { name: 'Chờ nhập Cổng' }).waitFor()
      await box.page.locator(`[data-task="${id}"]`).waitFor({ state: 'detached' })
      await press(province.page, 'Đổi: Kiểu kết nối')
      await province.page.getByRole('combobox', { name: 'Kiểu kết nối' }).selectOption('')
      await press(province.page, 'Lưu')
      await province.page.getByRole('cell', { name: 'Không gửi' }).waitFor()
      await box.page.getByRole('button', { name: /^Gửi liên thông/ }).waitFor({ state: 'detached' })
      authority.ref()
      await end(authority)
    },
  ],
]
