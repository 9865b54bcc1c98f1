// The province's letters of invitation as a file: the printable page, in which each letter names its commune and code.

export type Letter = { commune: string; name: string; letter: string }

/** The letters for 168 communes take about a megabyte. */
const maxBytes = 8 << 20

/** The letters in a file, or none if it is another file. The parser runs no script and loads nothing. */
export async function lettersIn(file: Blob): Promise<Letter[]> {
  if (file.size > maxBytes) return []
  const page = new DOMParser().parseFromString(await file.text(), 'text/html')
  return [...page.querySelectorAll<HTMLElement>('article[data-letter]')].map(({ dataset }) => ({
    commune: dataset.commune ?? '',
    name: dataset.name ?? '',
    letter: dataset.letter ?? '',
  }))
}

/** Whether all of a letter's code has been typed, so that it is worth asking the province. */
export function isWhole(typed: string): boolean {
  const slash = typed.lastIndexOf('/')
  return slash > 0 && typed.slice(slash + 1).replace(/[^\p{L}\d]/gu, '').length >= 20
}
