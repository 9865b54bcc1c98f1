// On small screens, a form's warnings and the field that has the focus are both in sight.
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'

/** Runs in the page. */
function bothInSight() {
  const { document } = globalThis
  return [':is(input, textarea):focus', '[data-warnings]'].every((selector) => {
    const element = document.querySelector(selector)
    if (element === null) return false
    const { x, width, top, bottom } = element.getBoundingClientRect()
    return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(x + width / 2, y)))
  })
}

async function saveAndFollowLinks(page, name) {
  await page.keyboard.press('Control+Enter')
  await page.waitForFunction(bothInSight)
  if (process.env.PICTURES)
    await page.screenshot({ path: join(process.env.PICTURES, `${name}-${page.viewportSize().width}.png`) })
  for (const link of await page.locator('[data-warnings] a').all()) {
    await link.press('Enter')
    await page.waitForFunction(bothInSight)
  }
}

export const scenes = [
  { width: 1093, height: 530 },
  { width: 390, height: 700 },
].map((size) => [
  `at ${size.width} px, the warnings never cover the focused field`,
  async ({ box: { page, base } }) => {
    const usual = page.viewportSize()
    await page.setViewportSize(size)
    await page.goto(`${base}/c/petitions/new`)
    await page.locator('[name="NoiDung"]').focus()
    await saveAndFollowLinks(page, 'petition')

    await page.goto(`${base}/c/dossiers/new?procedure=1.001193`)
    await page.locator('input[name="person-name"]:focus').fill('Lò Thị Nhắc')
    await page.locator('input[name="person-number"]').fill('123')
    await saveAndFollowLinks(page, 'reception')
    for (const field of await page.locator('input[name^="person-"]').all()) {
      await field.focus()
      await page.waitForFunction(bothInSight)
    }
    await page.setViewportSize(usual)
    await accessible(page, 'a reception with warnings')
    await page.getByText('Nhập lại từ đầu').click()
  },
])
