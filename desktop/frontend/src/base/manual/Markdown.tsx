// Draws Markdown as elements, never as HTML. Its headings stand one level below the title of the page or dialog.
import { createElement, Fragment, type ReactNode } from 'react'
import type { Block } from './blocks'

type DrawLink = (target: string, text: ReactNode) => ReactNode

const onlyText: DrawLink = (_, text) => text

export function Markdown({ blocks, link = onlyText }: { blocks: Block[]; link?: DrawLink }) {
  return blocks.map((block, i) => <Fragment key={i}>{drawBlock(block, link)}</Fragment>)
}

function drawBlock(block: Block, link: DrawLink): ReactNode {
  switch (block.kind) {
    case 'heading':
      return createElement(`h${block.level + 1}`, { 'data-anchor': block.anchor, tabIndex: -1 }, block.text)
    case 'paragraph':
      return <p>{inline(block.text, link)}</p>
    case 'code':
      return <pre>{block.text}</pre>
    case 'list': {
      const items = block.items.map((item, i) => (
        <li key={i}>
          <Markdown blocks={item} link={link} />
        </li>
      ))
      return block.ordered ? <ol>{items}</ol> : <ul>{items}</ul>
    }
    case 'table': {
      const [head, ...body] = block.rows.map((cells, row) => (
        <tr key={row}>
          {cells.map((cell, key) => createElement(row === 0 ? 'th' : 'td', { key }, inline(cell, link)))}
        </tr>
      ))
      return (
        <table>
          <thead>{head}</thead>
          <tbody>{body}</tbody>
        </table>
      )
    }
  }
}

function inline(text: string, link: DrawLink): ReactNode {
  return text.split(/(`.+?`|\*\*.+?\*\*|\*\S.*?\*|\[[^\]]+\]\([^)]+\))/).map((part, i) => {
    if (i % 2 === 0) return part
    if (part.startsWith('`')) return <code key={i}>{part.slice(1, -1)}</code>
    if (part.startsWith('**')) return <b key={i}>{inline(part.slice(2, -2), link)}</b>
    if (part.startsWith('*')) return <em key={i}>{part.slice(1, -1)}</em>
    const [words = '', target = ''] = part.slice(1, -1).split('](')
    return <Fragment key={i}>{link(target, inline(words, link))}</Fragment>
  })
}
