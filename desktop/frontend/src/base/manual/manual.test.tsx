import { render, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import { Manual } from './Manual'
import { anchorsIn, Markdown } from './Markdown'
import { anchorsOf, follow, textOf, type Place } from './pages'

describe('Markdown', () => {
  it.each([
    ['One\r\n*long\r\nlabel*.', '<p>One\n<em>long\nlabel</em>.</p>'],
    ['**See [`a`](b.md).** `*x*`', '<p><strong>See <code>a</code>.</strong> <code>*x*</code></p>'],
    ['<img src=x> 2 * 3', '<p>&lt;img src=x&gt; 2 * 3</p>'],
    ['<div>\n<script>a</script>\n</div>', '<p>&lt;div&gt;\n&lt;script&gt;a&lt;/script&gt;\n&lt;/div&gt;</p>'],
    ['Open http://127.0.0.1:8700 now', '<p>Open http://127.0.0.1:8700 now</p>'],
    ['![A picture](a.png)\n\n<!-- a mark -->', ''],
    ['<!-- a mark -->\nText', '<p>&lt;!-- a mark --&gt;\nText</p>'],
    ['```sh style="color:red"\n<b>a</b>\n```', '<pre><code>&lt;b&gt;a&lt;/b&gt;</code></pre>'],
    ['Press ![a button](a.png)it.', '<p>Press it.</p>'],
    ['Within\n20. Then', '<p>Within\n20. Then</p>'],
    ['Two:\n- a\n- b', '<p>Two:</p><ul><li>a</li><li>b</li></ul>'],
    ['## Khóa, của hộp', '<h3 data-anchor="khóa-của-hộp" tabindex="-1">Khóa, của hộp</h3>'],
    [
      '| a |\n|---|\n| b \\| c |',
      '<table><thead><tr><th>a</th></tr></thead><tbody><tr><td>b | c</td></tr></tbody></table>',
    ],
  ])('draws %j', (text, html) => expect(renderToStaticMarkup(<Markdown text={text} />)).toBe(html))

  it('gives each heading an anchor of its own, as GitHub does, and finds none in code', () => {
    const text = '# Sao lưu\n\n```\n# no\n```\n\n## The `new` command\n\n## Sao lưu'
    const anchors = ['sao-lưu', 'the-new-command', 'sao-lưu-1']
    expect(anchorsIn(text)).toEqual(anchors)
    const headings = render(<Markdown text={text} />).container.querySelectorAll<HTMLElement>('[data-anchor]')
    expect([...headings].map(({ dataset }) => dataset.anchor)).toEqual(anchors)
  })
})

describe('the pages of the manual', () => {
  const paths = Object.keys(
    import.meta.glob(['../../../../../docs/*/*.md', '../../../../../docs/known-issues*.md']),
  ).map((path) => path.replace(/^[./]+/, '/'))

  function read(path: string) {
    const links: (Place | null)[] = []
    const { container } = render(
      <Markdown text={textOf(path)} link={(target) => void links.push(follow(path, target))} />,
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
