// Long versions of one text mostly begin alike, so their first lines wouldn't tell them apart.
import { shortened } from '../../base/format/text'

const longest = 140

/** Shortens each long text to a passage, around the place from which no other version is like it. */
export function excerpts(texts: string[]): string[] {
  return texts.map((text) => {
    if (text.length <= longest) return text
    const alike = Math.max(0, ...texts.filter((other) => other !== text).map((other) => commonLength(text, other)))
    if (alike < longest / 2) return shortened(text, longest)
    const before = text.slice(alike - longest / 4, alike)
    return `…${shortened(before.replace(/^\S*\s+/, '') + text.slice(alike), longest)}`
  })
}

function commonLength(a: string, b: string): number {
  let length = 0
  while (length < a.length && a[length] === b[length]) length++
  return length
}
