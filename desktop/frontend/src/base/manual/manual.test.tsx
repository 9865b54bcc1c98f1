import { render, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import { parseBlocks } from './blocks'
import { Manual } from './Manual'
import { Markdown } from './Markdown'
import { anchorsOf, blocksOf, follow, type Place } from './pages'

describe('Markdown', () => {
  it.each([
    ['One\r\n*long\r\nlabel*.', '<p>One <em>long label</em>.</p>'],
    ['**See [`a`](b.md).** `*x*`', '<p><b>See <code>a</code>.</b> <code>*x*</code></p>'],
    ['<img src=x> 2 * 3', '<p>&lt;img src=x&gt; 2 * 3</p>'],
    ['![A picture](a.png)\n\n<!-- a mark -->', ''],
    ['Within\n20. Then', '<p>Within 20. Then</p>'],
    ['Two:\n- a\n  b\n- c', '<p>Two:</p><ul><li><p>a b</p></li><li><p>c</p></li></ul>'],
    ['1. a\n\n   ```\n   # b\n   ```\n\n2. c', '<ol><li><p>a</p><pre># b</pre></li><li><p>c</p></li></ol>'],
    ['```\nnever closed', '<pre>never closed</pre>'],
    ['## Khóa, của hộp', '<h3 data-anchor="khóa-của-hộp" tabindex="-1">Khóa, của hộp</h3>'],
    [
      '| a |\n|---|\n| b \\| c |',
      '<table><thead><tr><th>a</th></tr></thead><tbody><tr><td>b | c</td></tr></tbody></table>',
    ],
  ])('draws %j', (text, html) => expect(renderToStaticMarkup(<Markdown blocks={parseBlocks(text)} />)).toBe(html))
})

describe('the pages of the manual', () => {
  const paths = Object.keys(import.meta.glob('../../../../../docs/*/*.md')).map((path) => path.replace(/^[./]+/, '/'))

  function read(path: string) {
    const links: (Place | null)[] = []
    const { container } = render(
      <Markdown blocks={blocksOf(path)} link={(target) => void links.push(follow(path, target))} />,
    )
    for (const code of container.querySelectorAll('code, pre')) code.textContent = ''
    return { prose: container.textContent, links: links.filter((place) => place !== null) }
  }

  it('are all in the contents', () => {
    const listed = ['/docs/README.md', '/docs/README.vi.md'].flatMap((path) => read(path).links)
    expect(paths.length).toBeGreaterThan(40)
    expect(listed.map(({ path }) => path)).toEqual(expect.arrayContaining(paths))
  })

  it.each(paths)('%s is drawn without leftover markup, and links to headings in its own language', (path) => {
    const { prose, links } = read(path)
    expect(prose).not.toMatch(/[*`|]|\]\(|<[!a-z]/)
    for (const place of links.filter((one) => one.path.startsWith('/docs/'))) {
      expect(['', ...anchorsOf(place.path)]).toContain(place.anchor)
      expect(place.path.endsWith('.vi.md'), place.path).toBe(path.endsWith('.vi.md'))
    }
  })
})

describe('the manual', () => {
  const isAt = (heading: string) => waitFor(() => expect(document.activeElement?.textContent).toBe(heading))

  it('opens at its topic in Vietnamese, follows a link, and goes back', async () => {
    await draw(<Manual topic="office/backups#restore" />)
    await isAt('Khôi phục')
    const address = location.href
    await userEvent.click(screen.getByText('khóa mới'))
    await isAt('Khóa của hộp')
    expect(location.href).toBe(address)
    await userEvent.click(screen.getByText('Quay lại'))
    await isAt('Khôi phục')
  })

  it('has its contents in English, with no link to a page that the program lacks', async () => {
    await draw(<Manual topic="office/backups" />, { language: 'en' })
    await isAt('Backups')
    await userEvent.click(screen.getByText('Contents'))
    await isAt('The manual')
    expect(screen.getByText('Dossiers').tagName).toBe('A')
    expect(screen.getByText('Architecture').tagName).toBe('SPAN')
  })
})
