// Why a commune isn't ranked, in words.
import type { Translate } from '../../base/i18n'
import type { CommuneFigures } from './calls'
import type { overviewTexts } from './texts'

/** Empty if the commune is ranked by the figure with this index. */
export function apartText({ standings }: CommuneFigures, index: number, t: Translate<typeof overviewTexts>): string {
  const standing = standings[index]
  return standing?.apart === undefined ? '' : t(`figures.ranking.apart.${standing.apart}`, { n: standing.cases })
}
