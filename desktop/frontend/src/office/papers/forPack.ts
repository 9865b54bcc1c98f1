import type { Schema } from '../../base/api/types'
import { withRecordWord } from '../../base/i18n/level'

/** An item of a list with its further lines, or any other line. */
const blocks = /^.*\n(?: +\S.*\n)*/gm
const mark = /\s*<!-- ([a-z ]+) -->/

/**
 * Returns a paper as it is for a pack. An item or a table's row with a comment such as `<!-- party front -->` is only
 * for the packs that it names.
 */
export function forPack(paper: string, { id, record }: Schema['pack']): string {
  const text = paper.replace(blocks, (block) =>
    mark.exec(block)?.[1]?.split(' ').includes(id) === false ? '' : block.replace(mark, ''),
  )
  return record ? withRecordWord(text, record.vi) : text
}
