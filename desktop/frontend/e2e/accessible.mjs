import { AxeBuilder } from '@axe-core/playwright'
import axe from 'axe-core'

// For speed, axe is loaded once a page, opens no second tab, and describes only what fails.
const axeSource = `if (!window.axe) {${axe.source}\n}`
const options = { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'], resultTypes: ['violations'] }

/** Throws if the page breaks a rule of WCAG A or AA. */
export async function accessible(page, name) {
  const { violations } = await new AxeBuilder({ page, axeSource }).setLegacyMode().options(options).analyze()
  const told = violations.map(
    ({ id, help, nodes }) => `${name}: ${id}: ${help}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`,
  )
  if (told.length > 0) throw new Error(told.join('\n'))
}
