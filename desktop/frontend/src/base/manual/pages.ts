// The manual's text, straight from the repository's docs. Import it dynamically, so that it loads only on request.
import type { Language } from '../i18n'
import { anchorsIn } from './Markdown'

export { Markdown } from './Markdown'

const root = '../../../../..'
const files = import.meta.glob<string>(
  [
    '../../../../../docs/README*.md',
    '../../../../../docs/known-issues*.md',
    '../../../../../docs/*/*.md',
    '../../../../../deploy/guides/*.md',
  ],
  { query: '?raw', import: 'default', eager: true },
)

/** A page by its path in the repository, such as /docs/README.md, and a heading's anchor or '' for its top. */
export type Place = { path: string; anchor: string }

export const textOf = (path: string) => files[root + path] ?? ''

export const anchorsOf = (path: string) => anchorsIn(textOf(path))

/** Where a link on a page leads, or null if that isn't in the program. */
export function follow(from: string, target: string): Place | null {
  const url = new URL(target, `file://${from}`)
  if (url.protocol !== 'file:' || !(root + url.pathname in files)) return null
  return { path: url.pathname, anchor: decodeURIComponent(url.hash.slice(1)) }
}

/** Finds a topic, such as "office/backups#restore". A translation has the same headings in the same order. */
export function locate(topic: string, language: Language): Place {
  const [page, anchor = ''] = topic.split('#')
  const english = `/docs/${page}.md`
  const path = language === 'en' ? english : `/docs/${page}.vi.md`
  return { path, anchor: anchorsOf(path)[anchorsOf(english).indexOf(anchor)] ?? '' }
}
