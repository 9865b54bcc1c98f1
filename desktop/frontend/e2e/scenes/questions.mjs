// Leaders' questions, at a commune and at the province.
import assert from 'node:assert/strict'
import { accessible } from '../accessible.mjs'

/** Types a question into the page's only bar, and returns the text of the reading that it waits for. */
async function ask(page, question, reading) {
  await page.locator('input[name="find"]').fill(question)
  return page.getByRole('listbox').getByRole('option', { name: reading }).first().innerText()
}

export const scenes = [
  [
    'a question about a sector has the count of the page that it opens',
    async ({ box: { page, base } }) => {
      await page.goto(`${base}/morning`)
      await page.waitForURL(`${base}/kpi`)
      const reading = await ask(page, 'ho so ho tich 90 ngay qua', /lĩnh vực: Hộ tịch/)
      const [count] = /\d+(?=\D*$)/.exec(reading)
      assert.notEqual(count, '0')
      await accessible(page, 'question')
      await page.keyboard.press('Enter')
      await page.getByRole('heading', { name: /Hộ tịch/ }).waitFor()
      await page.locator(`[data-figure="dossiers.received"] [data-value="${count}"]`).first().waitFor()
    },
  ],
  [
    'the keyboard changes a filter of the reading',
    async ({ box: { page, base } }) => {
      await page.goto(`${base}/kpi`)
      await ask(page, 'Hồ sơ chưa xong', /Hồ sơ: đang giải quyết/)
      for (const key of ['Tab', 'Tab', 'ArrowDown', 'Enter']) await page.keyboard.press(key)
      await page.waitForURL(/figures\/dossiers\.overdue\?period=recent/)
    },
  ],
  [
    'a forecast is refused, and unknown words get no count',
    async ({ box: { page, base } }) => {
      await page.goto(`${base}/kpi`)
      await page.locator('input[name="find"]').fill('Dự báo hồ sơ tháng sau')
      await page.getByText('Máy không dự báo').waitFor()
      assert.match(await ask(page, 'Hồ sơ tàu ngầm quá hạn', /không xét/), /số liệu$/)
    },
  ],
  [
    'the province’s bar answers with its own filter, and reads a question about communes',
    async ({ province: { page, base } }) => {
      await page.goto(base)
      await ask(page, 'Xã nào mất liên lạc?', /Nơi mất liên lạc/)
      await page.keyboard.press('Enter')
      await page.getByText(/Tìm thấy \d+ xã/).waitFor()
      await ask(page, 'Xã nào nhiều hồ sơ hộ tịch quá hạn nhất?', /Hộ tịch.*theo xã/)
    },
  ],
  [
    'the communes’ counts of that sector add up to the province’s',
    async ({ province: { page } }) => {
      await page.keyboard.press('Enter')
      await page.getByRole('heading', { name: /Hộ tịch/ }).waitFor()
      await page.waitForFunction(() => {
        const [[total], parts] = ['[data-figure="dossiers.overdue"]', 'tr[data-commune]'].map((within) =>
          [...globalThis.document.querySelectorAll(`${within} [data-value]`)].map((one) => Number(one.dataset.value)),
        )
        return parts.length > 0 && parts.reduce((a, b) => a + b) === total
      })
    },
  ],
]
