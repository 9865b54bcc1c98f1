// The manual inside the program.
import assert from 'node:assert/strict'
import { accessible } from '../accessible.mjs'
import * as as from '../officer.mjs'

/** Waits until a heading has the focus, and checks that it was scrolled into sight. */
async function isAt(page, text) {
  const heading = await page.locator('article [data-anchor]:focus', { hasText: text }).boundingBox()
  const article = await page.getByRole('dialog').locator('article').boundingBox()
  assert.ok(heading.y > article.y - 2 && heading.y < article.y + article.height / 2, `${text} is out of sight`)
  assert.ok(article.x + article.width <= page.viewportSize().width, 'the manual is off the screen')
}

async function close(page) {
  await page.keyboard.press('Escape')
  await page.getByRole('dialog').waitFor({ state: 'detached' })
}

export const scenes = [
  [
    'a key loads the manual, and opens it at the current page',
    async ({ laptop }) => {
      const { page } = laptop
      await as.toSection(laptop, 'Báo cáo')
      await page.locator('main h1').focus()
      await Promise.all([page.waitForRequest(/\/assets\/manual-text-/), page.keyboard.press('?')])
      await isAt(page, 'Báo cáo')
      await accessible(page, 'manual')
      if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/manual.png` })
      await page.getByRole('button', { name: 'Mục lục' }).click()
      await page.getByRole('link', { name: 'Thiết lập máy chủ tỉnh' }).click()
      await isAt(page, 'Thiết lập máy chủ tỉnh')
      await page.getByRole('button', { name: 'Phím tắt' }).click()
      await page.getByText('tới ô tìm kiếm').waitFor()
      await close(page)
    },
  ],
  [
    'the key works in the empty search box, and is text after other text',
    async ({ laptop }) => {
      const { page } = laptop
      await as.toSection(laptop, 'Hôm nay')
      const search = page.locator('input[name="find"]')
      await search.press('?')
      await page.getByRole('dialog').locator('article').waitFor()
      await close(page)
      await search.pressSequentially('ai?')
      assert.equal(await search.inputValue(), 'ai?')
      await search.fill('')
    },
  ],
  [
    'the link in the menu opens it over a form, which keeps what was typed',
    async ({ laptop }) => {
      const { page } = laptop
      await as.toSection(laptop, 'Hồ sơ')
      await page.locator('main h1').focus()
      await page.keyboard.press('n')
      const procedure = page.locator('input[name="procedure"]')
      await procedure.fill('khai s')
      await page.getByRole('button', { name: 'Hướng dẫn' }).click()
      await isAt(page, 'Hồ sơ')
      await close(page)
      assert.equal(await procedure.inputValue(), 'khai s')
      await procedure.fill('')
    },
  ],
  [
    'it can be read before signing in',
    async ({ laptop }) => {
      const page = await laptop.page.context().browser().newPage({ locale: 'vi-VN' })
      await page.goto(laptop.base)
      await page.getByRole('button', { name: 'Hướng dẫn' }).click()
      await isAt(page, 'Đăng nhập')
      await page.close()
    },
  ],
]
