// Reads the Markdown that the manual and the one-page guides use. Pictures and comments are left out.
export type Heading = { kind: 'heading'; level: number; text: string; anchor: string }

export type Block =
  | Heading
  | { kind: 'paragraph' | 'code'; text: string }
  | { kind: 'list'; ordered: boolean; items: Block[][] }
  | { kind: 'table'; rows: string[][] }

const marker = /^(?:-|\d+\.) /

export function parseBlocks(markdown: string): Block[] {
  const lines = markdown.split(/\r?\n/)
  const takeWhile = (belongs: (line: string) => boolean) => {
    const end = lines.findIndex((line) => !belongs(line))
    return lines.splice(0, end < 0 ? lines.length : end)
  }
  const blocks: Block[] = []
  for (let first = lines.shift(); first !== undefined; first = lines.shift()) {
    if (/^(\s*$|!\[|<!--)/.test(first)) continue
    if (/^#+ /.test(first)) {
      blocks.push(headingOf(first))
    } else if (first.startsWith('```')) {
      blocks.push({ kind: 'code', text: takeWhile((line) => !line.startsWith('```')).join('\n') })
      lines.shift()
    } else if (first.startsWith('|')) {
      const body = takeWhile((line) => line.startsWith('|')).slice(1)
      blocks.push({ kind: 'table', rows: [first, ...body].map(cellsOf) })
    } else if (marker.test(first)) {
      const rest = takeWhile((line) => line === '' || line.startsWith(' '))
      const indent = first.indexOf(' ') + 1
      const item = parseBlocks([first, ...rest].map((line) => line.slice(indent)).join('\n'))
      const ordered = !first.startsWith('-')
      const last = blocks.at(-1)
      if (last?.kind === 'list' && last.ordered === ordered) last.items.push(item)
      else blocks.push({ kind: 'list', ordered, items: [item] })
    } else {
      const rest = takeWhile((line) => !/^($|- |1\. )/.test(line))
      blocks.push({ kind: 'paragraph', text: [first, ...rest].join(' ') })
    }
  }
  return blocks
}

/** The anchor is the one that GitHub gives a heading. */
function headingOf(line: string): Heading {
  const level = line.indexOf(' ')
  const text = line.slice(level + 1)
  const words = text.toLowerCase().replace(/[^\p{L}\p{M}\p{N}_ -]/gu, '')
  return { kind: 'heading', level, text, anchor: words.replaceAll(' ', '-') }
}

function cellsOf(row: string): string[] {
  const cells = row.split(/(?<!\\)\|/).slice(1, -1)
  return cells.map((cell) => cell.trim().replaceAll('\\|', '|'))
}
