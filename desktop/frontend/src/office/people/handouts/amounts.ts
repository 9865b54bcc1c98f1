// How a hand-out's amounts and payments are written. The node has added them up.
import { showCount, showDecimal } from '../../../base/format/number'
import { dotted } from '../../../base/format/text'
import type { Amount, Handout, Row } from './calls'

/** Writes money and goods, each as a range if `high` differs. */
export function showAmount({ goods, unit }: Handout, language: 'vi' | 'en', low: Amount, high = low): string {
  const range = (show: typeof showCount, from: number, to: number) =>
    from === to ? show(from, language) : `${show(from, language)} – ${show(to, language)}`
  return dotted(
    (high.money > 0 || high.goods === 0) && `${range(showCount, low.money, high.money)} đ`,
    high.goods > 0 && `${range(showDecimal, low.goods, high.goods)} ${unit} ${goods.toLowerCase()}`,
  )
}

/** The ticks that weren't taken back. */
export const ticksOf = ({ history }: Row) => (history ?? []).filter(({ tick }) => tick !== undefined)

export const isUnpaid = (row: Row) => row.removed !== true && ticksOf(row).length === 0
