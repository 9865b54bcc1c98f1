import type { Api } from '../../base/api/client'
import type { Search } from '../../base/api/types'
/** The most rows of a list that passes through the page. Registers are exported by the node, and may be longer. */
export const maxRows = 10_000

/** `cut` says that the list goes on beyond these items. */
export type Gathered<Item> = { items: Item[]; cut: boolean }

const isPlace = <Place>(next: Place | null): next is Place => next !== null && next !== ''

/** Reads page after page, until one has no `next` or `most` items have been read. */
export async function gather<Item, Place>(
  read: (from?: Place) => Promise<{ items: Item[]; next: Place | null }>,
  most = maxRows,
): Promise<Gathered<Item>> {
  let page = await read()
  const items = [...page.items]
  while (isPlace(page.next) && items.length < most) {
    page = await read(page.next)
    items.push(...page.items)
  }
  return { items, cut: isPlace(page.next) }
}

/** An old PC's browser lays out no more in reasonable time. */
export const mostPrinted = 3000

/** All pages of a search as one; null if they are too many to print. */
export async function readAll(api: Api, collection: string, conditions: Search) {
  const search = { ...conditions, whole: true }
  const first = await api.search(collection, search)
  if (first.total > mostPrinted) return null
  const { items } = await gather(async (cursor?: string) =>
    cursor === undefined ? first : api.search(collection, { ...search, cursor }),
  )
  return { ...first, items }
}
