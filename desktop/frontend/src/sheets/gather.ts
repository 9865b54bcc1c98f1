/** The most rows of a list that passes through the page. Registers are exported by the node, and may be longer. */
export const maxRows = 10_000

/** `cut` says that the list goes on beyond these items. */
export type Gathered<Item> = { items: Item[]; cut: boolean }

/** Reads page after page, until one has no `next`. */
export async function gather<Item, Place>(
  read: (from?: Place) => Promise<{ items: Item[]; next: Place | null }>,
): Promise<Gathered<Item>> {
  let page = await read()
  const items = [...page.items]
  while (page.next !== null && items.length < maxRows) {
    page = await read(page.next)
    items.push(...page.items)
  }
  return { items, cut: page.next !== null }
}
