// Text as it is searched: without accents and in small letters.
import type { ComboboxParsedItem, OptionsFilter } from '@mantine/core'

export const folded = (text: string) =>
  text.normalize('NFD').replace(/\p{M}/gu, '').replace(/[đðɖ]/gi, 'd').toLowerCase()

/** A name as the node compares it: only its letters and digits, so that Cơ Lâu is Cơlâu, and H’Bia is Hbia. */
export const nameKey = (name: string) =>
  folded(name)
    .replaceAll('ƀ', 'b')
    .replace(/[^\p{L}\p{N}]|[ʹ-ˋꞌ]/gu, '')

/** Whether a label has what was typed. From the beginning of a word on, it may be divided into words otherwise. */
export function hasTyped(label: string, typed: string): boolean {
  if (folded(label).includes(folded(typed.trim()))) return true
  const key = nameKey(typed)
  return /^\D+$/.test(key) && label.split(' ').some((_, i, words) => nameKey(words.slice(i).join('')).startsWith(key))
}

/** Returns each word's letters, and its accents in any order, since Thúy is also written Thuý. */
const spelledWords = (text: string) =>
  (
    text
      .normalize('NFD')
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  ).map((word) => ({ letters: folded(word), accents: Array.from(word.match(/[\p{M}đ]/gu) ?? []) }))

/** Puts first what has the typed words with the same accents, then with more accents, and last with other ones. */
export function accentsFirst<Item>(items: Item[], typed: string, textOf: (item: Item) => string): Item[] {
  const wanted = spelledWords(typed)
  if (wanted.length === 0) return items
  const scored = items.map((item) => {
    const words = spelledWords(textOf(item))
    const fits = wanted.map(({ letters, accents }) =>
      words
        .filter((word) => word.letters.startsWith(letters) && accents.every((mark) => word.accents.includes(mark)))
        .map((word) => (word.letters !== letters ? 1 : word.accents.length > accents.length ? 2 : 3)),
    )
    return { item, score: fits.reduce((sum, ofWord) => sum + Math.max(0, ...ofWord), 0) }
  })
  return scored.sort((a, b) => b.score - a.score).map(({ item }) => item)
}

/** Choices of a list by any part of their label, as every search finds them. */
export const byFolded: OptionsFilter = ({ options, search }) => {
  const found = <Option extends ComboboxParsedItem>(all: Option[]) => {
    const labelOf = (option: ComboboxParsedItem) => ('group' in option ? '' : option.label)
    const fitting = all.filter((option) =>
      'group' in option ? option.items.length > 0 : hasTyped(labelOf(option), search),
    )
    return accentsFirst(fitting, search, labelOf)
  }
  return found(options.map((option) => ('group' in option ? { ...option, items: found(option.items) } : option)))
}
