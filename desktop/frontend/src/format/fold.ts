// Text as it is searched: without accents and in small letters.
import type { ComboboxItem, OptionsFilter } from '@mantine/core'

export const folded = (text: string) =>
  text.normalize('NFD').replace(/\p{M}/gu, '').replace(/[đðɖ]/gi, 'd').toLowerCase()

/** Choices of a list by any part of their label, as every search finds them. */
export const byFolded: OptionsFilter = ({ options, search }) => {
  const wanted = folded(search.trim())
  const fits = (option: ComboboxItem) => folded(option.label).includes(wanted)
  return options
    .map((option) => ('group' in option ? { ...option, items: option.items.filter(fits) } : option))
    .filter((option) => ('group' in option ? option.items.length > 0 : fits(option)))
}
