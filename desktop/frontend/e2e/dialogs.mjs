// Finds a page's dialogs by pressing its buttons. No press reaches the node unless it only reads.
import { decision } from './lawtexts.mjs'
import { settled } from './layout.mjs'

const isApi = (url) => url.pathname.startsWith('/api/')

/** These are posted only to keep what is asked out of an address. */
const reads = /\/(reads|search|find|preview|due|similar|plan|try|activity|law\/drafts)$|\/suggestions\//

const buttons = 'main button:enabled:visible:not([aria-pressed], [aria-expanded], [role], th *, figure *)'
const moreSteps = 'main [data-page-actions] [data-more-steps]'
const menuItems = '[role="menuitem"]:not([aria-expanded])'

/** Returns the first of each label. Numbers and what follows a colon belong to a row, and not to the button. */
async function labelsOf(page, selector) {
  const texts = await page.locator(selector).allInnerTexts()
  const labels = texts.map((text) => text.split(/[:\n]/)[0].replace(/\d+/g, '').trim())
  return labels.map((label, index) => ({ label, index })).filter(({ label, index }) => labels.indexOf(label) === index)
}

/** Returns the ways to press each button, and each entry of the heading's menu. */
async function pressesOf(page) {
  const press = (selector, index) => page.locator(selector).nth(index).dispatchEvent('click')
  const unfold = async () => {
    await press(moreSteps, 0)
    await settled(page)
  }
  const presses = (await labelsOf(page, buttons)).map(({ label, index }) => ({
    label,
    press: () => press(buttons, index),
  }))
  const file = page.locator('main input[type="file"]')
  if (page.url().endsWith('/law') && (await file.count()) > 0)
    presses.push({ label: 'Tệp văn bản', press: () => file.setInputFiles(decision) })
  // A hamlet's form opens from its row's name, which the buttons above leave out.
  if (page.url().endsWith('/hamlet-forms') && (await page.locator('main [data-row]').count()) > 0)
    presses.push({ label: 'Phiếu', press: () => press('main [data-row]', 0) })
  if ((await page.locator(moreSteps).count()) === 0) return presses
  await unfold()
  for (const { label, index } of await labelsOf(page, menuItems))
    presses.push({ label, press: () => unfold().then(() => press(menuItems, index)) })
  return presses
}

/**
 * Presses each button whose label `isNew`, and calls `show` with that label if a dialog opens. `reopen` must draw the
 * page anew.
 */
export async function visitDialogs({ page, faults }, { isNew, reopen, show }) {
  let hasWritten
  const guard = (route) => {
    const request = route.request()
    if (request.method() === 'GET' || reads.test(new URL(request.url()).pathname)) return route.continue()
    hasWritten = true
    return route.fulfill({ status: 409, json: {} })
  }
  const presses = (await pressesOf(page)).filter(({ label }) => label !== '' && isNew(label))
  await page.route(isApi, guard)
  for (const { label, press } of presses) {
    await reopen()
    hasWritten = false
    await press()
    await settled(page)
    if (hasWritten) faults.splice(0) // The page has met our own refusal.
    else if (await page.getByRole('dialog').first().isVisible()) await show(label)
  }
  await reopen()
  await page.unroute(isApi, guard)
}
