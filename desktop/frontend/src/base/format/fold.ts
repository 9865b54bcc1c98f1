// Text as it is searched: without accents and in small letters.
import type { ComboboxItem, OptionsFilter } from '@mantine/core'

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

/** Choices of a list by any part of their label, as every search finds them. */
export const byFolded: OptionsFilter = ({ options, search }) => {
  const fits = (option: ComboboxItem) => hasTyped(option.label, search)
  return options
    .map((option) => ('group' in option ? { ...option, items: option.items.filter(fits) } : option))
    .filter((option) => ('group' in option ? option.items.length > 0 : fits(option)))
}
