// The Markdown that the papers use: headings, paragraphs, lists, tables, **labels of the page** and `typed text`.
import { Fragment } from 'react'

export function Marked({ text }: { text: string }) {
  return text
    .trim()
    .split(/(?:\r?\n){2,}/)
    .map((block) => <Block key={block} text={block} />)
}

function Block({ text }: { text: string }) {
  const lines = text.split(/\r?\n/)
  const items = lines.map((line) => <li key={line}>{inline(line.replace(/^\S+ /, ''))}</li>)
  if (text.startsWith('# ')) return <h2>{text.slice(2)}</h2>
  if (text.startsWith('## ')) return <h3>{text.slice(3)}</h3>
  if (text.startsWith('- ')) return <ul>{items}</ul>
  if (text.startsWith('1. ')) return <ol>{items}</ol>
  if (!text.startsWith('|')) return <p>{inline(text)}</p>
  return (
    <table>
      <thead>{lines.slice(0, 1).map((line) => row(line, 'th'))}</thead>
      <tbody>{lines.slice(2).map((line) => row(line, 'td'))}</tbody>
    </table>
  )
}

function row(line: string, Cell: 'th' | 'td') {
  const cells = line.split('|').slice(1, -1)
  return (
    <tr key={line}>
      {cells.map((cell) => (
        <Cell key={cell}>{inline(cell.trim())}</Cell>
      ))}
    </tr>
  )
}

function inline(text: string) {
  return text.split(/(\*\*.+?\*\*|`.+?`)/).map((part, i) => {
    if (i % 2 === 0) return <Fragment key={i}>{part}</Fragment>
    return part.startsWith('`') ? <code key={i}>{part.slice(1, -1)}</code> : <b key={i}>{part.slice(2, -2)}</b>
  })
}
