// Orders communes, or provinces, by one figure.
import type { Translate } from '../../base/i18n'
import type { About, CommuneFigures } from './calls'
import type { overviewTexts } from './texts'

/** Units with equal values share a place. One that the node has set apart has none. */
export type Ranked = CommuneFigures & { place: number | null }

/** One of a commune's values, or null if the node has set it apart. */
export const rankedValue = ({ values, standings }: CommuneFigures, index: number) =>
  standings[index]?.apart === undefined ? (values[index]?.value ?? null) : null

/** Why a commune isn't ranked by the figure with this index. It is empty if it is ranked. */
export function apartText(
  { standings, reach }: CommuneFigures,
  index: number,
  t: Translate<typeof overviewTexts>,
): string {
  const standing = standings[index]
  // A commune that keeps to its own rhythm counts as synchronised, even if its last contact is too old for a rank.
  if (standing?.apart === 'incomplete' && reach.coverage?.gaps.length === 0) return t('figures.ranking.outdated')
  return standing?.apart === undefined ? '' : t(`figures.ranking.apart.${standing.apart}`, { n: standing.cases })
}

/** The best come first, and of equals the one with more work. The unranked follow, and those without a value last. */
export function rank(communes: CommuneFigures[], index: number, { better }: About): Ranked[] {
  const sign = better === 'low' ? 1 : -1
  const valueOf = ({ values }: CommuneFigures) => values[index]?.value ?? null
  const group = (one: CommuneFigures) => (rankedValue(one, index) !== null ? 0 : valueOf(one) !== null ? 1 : 2)
  const sorted = communes.toSorted(
    (a, b) =>
      group(a) - group(b) ||
      sign * ((valueOf(a) ?? 0) - (valueOf(b) ?? 0)) ||
      (b.standings[index]?.cases ?? 0) - (a.standings[index]?.cases ?? 0) ||
      a.name.localeCompare(b.name, 'vi'),
  )
  const values = sorted.map((one) => rankedValue(one, index))
  return sorted.map((one, i) => ({ ...one, place: values[i] === null ? null : 1 + values.indexOf(values[i] ?? null) }))
}
