import type { LawDraft } from './calls'

type Article = LawDraft['articles'][number]

/** A heading's label, however it was mistyped. */
const label = /^[ĐD]\S{2,3}\s*\d+[a-zđ]?(?:\s*[.:–-]|\s|$)\s*/iu

function articleOf(number: number, [first = '', ...rest]: string[]): Article {
  const words = first.replace(label, '')
  const heads = rest.length > 0 && !/^\d|[.;:,]$/.test(words)
  return heads
    ? { number: String(number), heading: words, text: rest.join('\n') }
    : { number: String(number), text: [words, ...rest].join('\n').trim() }
}

/**
 * Cuts missing articles out of the part before their gap. `starts` has the paragraph at which each begins. It returns
 * the articles, the gaps that remain, and the paragraphs to choose from, for each closed article and the next open one.
 */
export function closeGaps({ articles: read, gaps }: LawDraft, starts: Record<number, string>) {
  const articles = [...read]
  const choices: { number: number; lines: string[] }[] = []
  const open = (gaps ?? []).flatMap((gap) => {
    const [from = 0, to = from] = gap.split('–').map(Number)
    let previous = 0
    const after = articles.findIndex(({ number }) => {
      const follows = previous !== to && number === String(to + 1)
      previous = number === undefined ? previous : parseInt(number)
      return follows
    })
    let at = articles.findLastIndex(({ text }, i) => i < after && text !== '')
    for (let number = from; number <= to; number++) {
      const host = articles[at]
      const lines = host?.text.split('\n') ?? []
      const start = parseInt(starts[number] ?? '')
      if (host !== undefined) choices.push({ number, lines })
      if (host === undefined || !(start < lines.length)) return number === to ? `${to}` : `${number}–${to}`
      articles.splice(
        at++,
        1,
        { ...host, text: lines.slice(0, start).join('\n') },
        articleOf(number, lines.slice(start)),
      )
    }
    return Number.isNaN(to) ? gap : [] // The rest is in the gazette's next issue.
  })
  return { articles, open, choices }
}
