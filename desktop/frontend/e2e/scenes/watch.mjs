// What the province's administrator enters, and the alarms that follow. ../fleet.mjs has a full province.
import { deepEqual, equal, match } from 'node:assert/strict'
import { Buffer } from 'node:buffer'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { accessible } from '../accessible.mjs'

export const scenes = [
  [
    'regions and feeders come from a table, and a power cut is announced for a feeder',
    async ({ province }) => {
      const { page, base } = province
      await page.goto(`${base}/settings/sites`)
      await page.locator('input[type="file"]').setInputFiles({
        name: 'khu-vuc.csv',
        mimeType: 'text/csv',
        buffer: Buffer.from('Mã xã;Khu vực;Đường điện\n1290;III;Lộ 371\n'),
      })
      await page.getByText('Đã nhập 1 dòng.').waitFor()
      await page.getByRole('link', { name: /^Các xã/ }).click()
      await page.getByLabel('Tìm xã').fill('khu vuc iii')
      await page.getByText('Tìm thấy 1 xã').waitFor()
      await page
        .locator('[data-commune="01290"]')
        .getByRole('img', { name: /^Có liên lạc [1-9]/ })
        .waitFor()
      await page.keyboard.press('Escape')
      await page.getByRole('button', { name: 'Báo mất điện, bão' }).click()
      await page.getByRole('combobox', { name: 'Ở đâu' }).fill('lo 371')
      await page.getByRole('option', { name: 'Đường điện: Lộ 371' }).click()
      await page.getByLabel('Đến', { exact: true }).fill('mai 16h')
      await page.keyboard.press('Enter')
      await page
        .getByRole('listitem')
        .filter({ hasText: /Cắt điện: Bảo Lâm.* 16:00/ })
        .waitFor()
    },
  ],

  [
    'a machine reported lost reaches the webhook once, and /metrics with its token',
    async ({ province }) => {
      const { page, base } = province
      const kinds = []
      const hook = createServer(async (request, response) => {
        kinds.push(...(await json(request)).alarms.map(({ kind }) => kind))
        response.end()
      })
      await once(hook.listen(0, '127.0.0.1').unref(), 'listening')
      await page.goto(`${base}/offices/01290`)
      await page.getByRole('button', { name: 'Biểu đồ' }).click()
      await page.getByRole('button', { name: 'Báo mất' }).first().click()
      await page.getByRole('button', { name: 'Đã tìm thấy' }).waitFor()
      await page.goto(`${base}/settings/alarms`)
      const save = async (address, button) => {
        await page.getByRole('button', { name: 'Đổi: Báo qua webhook' }).click()
        await page.getByLabel('Địa chỉ webhook').fill(address)
        await page.getByRole('button', { name: button, exact: true }).click()
        await page.getByRole('dialog').waitFor({ state: 'detached' })
      }
      const address = `http://127.0.0.1:${hook.address().port}/`
      await save(address, 'Lưu và gửi thử')
      await page.getByText(/^Webhook đã nhận/).waitFor()
      await save(address, 'Lưu')
      await page.getByRole('button', { name: 'Đổi: Prometheus' }).click()
      await page.getByRole('button', { name: 'Tạo mã truy cập' }).click()
      const headers = { Authorization: `Bearer ${await page.getByLabel(/^Mã truy cập/).inputValue()}` }
      equal((await page.request.get(`${base}/metrics`)).status(), 401)
      match(
        await (await page.request.get(`${base}/metrics`, { headers })).text(),
        /vungxa_office_needs\{commune="01290",kind="lost"/,
      )
      await accessible(page, 'alarms')
      await page.keyboard.press('Escape')
      await save('', 'Lưu')
      hook.close()
      deepEqual(kinds.filter((kind) => kind === 'lost' || kind === 'test').sort(), ['lost', 'test'])
      await page.goto(`${base}/offices/01290`)
      await page.getByRole('button', { name: 'Biểu đồ' }).click()
      await page.getByRole('button', { name: 'Đã tìm thấy' }).click()
      await page.getByRole('button', { name: 'Đã tìm thấy' }).waitFor({ state: 'detached' })
      await page.getByRole('dialog').getByRole('button', { name: 'Đóng' }).click()
    },
  ],
]
