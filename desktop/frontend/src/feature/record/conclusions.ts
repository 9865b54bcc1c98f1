// Finds the conclusions in a meeting's minutes, so that they needn't be typed again.
import type { LinkGroup, Values } from '../../base/api/types'
import { folded } from '../../base/format/fold'
import { splitLines, textIn } from '../../base/schema/fields'

/** The register of conclusions. */
export const conclusions = 'conclusions'

/** "1. ", "2) " or "- " before a line. */
export const bullet = /^(\d{1,2}[.)]|[-–•+])\s+/

const closing = /^((cuoc hop|hoi nghi|buoi hop).* ket thuc|bien ban (nay |duoc |da ))/

/** A line such as "III. Kết luận", or one that ends "… kết luận như sau:". */
const isHeading = (line: string) => /^([ivx\d]+[.)] )?ket luan[^:]{0,40}:?$|ket luan[^:]{0,60}:$/.test(folded(line))

/**
 * The lines below the last heading of conclusions, without their numbers. Minutes without such a heading give the lines
 * that begin "Kết luận:". Those that are `recorded` are left out.
 */
export function conclusionsIn(minutes: string, recorded: string[]): string[] {
  const lines = splitLines(minutes)
  const heading = lines.findLastIndex(isHeading)
  const below = lines.slice(heading + 1)
  const end = below.findIndex((line) => closing.test(folded(line)) || /^[IVX]+\. /.test(line))
  const found =
    heading >= 0
      ? below.slice(0, end < 0 ? undefined : end)
      : lines.flatMap((line) => /^kết luận\s*\d*\s*:\s*(.+)/i.exec(line)?.[1] ?? [])
  // A list's row has only the beginning of a long text.
  const known = recorded.map((text) => folded(text).replace(/…$/, ''))
  const isNew = (line: string) =>
    !known.some((text, i) => (recorded[i]?.endsWith('…') ? folded(line).startsWith(text) : folded(line) === text))
  return found.map((line) => line.replace(bullet, '')).filter(isNew)
}

/** The conclusions in a meeting's minutes that aren't among its linked records yet. */
export function unrecordedConclusions(meeting: Values | undefined, links: LinkGroup[]): string[] {
  const children = links.find(({ collection }) => collection === conclusions)?.children ?? []
  const recorded = children.map(({ record }) => record.about)
  return conclusionsIn(textIn(meeting, 'BienBan'), recorded)
}
