import { AxeBuilder } from '@axe-core/playwright'

/** Throws if the page breaks a rule of WCAG A or AA. */
export async function accessible(page, name) {
  const { violations } = await new AxeBuilder({ page }).withTags(['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa']).analyze()
  const told = violations.map(({ id, help, nodes }) => `${name}: ${id}: ${help}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`)
  if (told.length > 0) throw new Error(told.join('\n'))
}
