import { AxeBuilder } from '@axe-core/playwright'
import axe from 'axe-core'

// For speed, axe is loaded once a page, opens no second tab, and describes only what fails.
const axeSource = `if (!window.axe) {${axe.source}\n}`
const options = { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'], resultTypes: ['violations'] }

/** The rules of WCAG A and AA that the page breaks, each with its elements. `except` selects what needs no check. */
export async function violations(page, except = []) {
  const isLoaded = page.frames().length === 1 && (await page.evaluate(() => 'axe' in globalThis))
  const builder = new AxeBuilder({ page, axeSource: isLoaded ? ';' : axeSource }).setLegacyMode().options(options)
  for (const selector of except) builder.exclude(selector)
  const found = await builder.analyze()
  return found.violations.map(
    ({ id, help, nodes }) => `${id}: ${help}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`,
  )
}

/** Throws if the page breaks one. It is for dialogs and states that pages.mjs doesn't reach. */
export async function accessible(page, name) {
  const told = (await violations(page)).map((violation) => `${name}: ${violation}`)
  if (told.length > 0) throw new Error(told.join('\n'))
}
