import { Chart } from '../../base/ui/Chart'
import { axisLabel, showPeriod } from './periods'
import { isWorse } from './remark'
import { useFigureWords } from './words'
import type { Card, Period } from './calls'

/** A figure over the last periods or, if it is large and was judged, over those periods with its usual range. */
type Props = { card: Card; periods: Period[]; large?: boolean }

export function Graph({ card, periods: last, large = false }: Props) {
  const { t, number } = useFigureWords()
  const { low = null, high = null, points = [], left_out: leftOut } = card.usual ?? {}
  // With communes left out, the judged values aren't those of the number above the graph.
  const judged = leftOut === 0 && low !== null && high !== null
  const band = large && judged ? { low, high, label: t('figures.changes.band') } : undefined
  const periods = band ? points : last
  const values = band ? points.map(({ value }) => value) : card.trend
  // A single value makes no trend, and would be a stray dot.
  if (!large && values.filter((value) => value !== null).length < 2) return null
  const target =
    card.target === null || card.target === 0 || band
      ? undefined
      : { value: card.target, label: t('figures.target', { value: number(card.target, card.unit) }) }
  const told = periods.map((period, i) => {
    const value = values[i] ?? null
    return `${showPeriod(period)}: ${value === null ? '–' : number(value, card.unit)}`
  })
  const range = band && `${band.label}: ${number(band.low, card.unit)} – ${number(band.high, card.unit)}`
  return (
    <Chart
      description={[...told, range, target?.label].filter(Boolean).join('; ')}
      series={[{ values }]}
      labels={large ? periods.map((period) => axisLabel(period, last)) : undefined}
      target={target}
      band={band}
      alarm={judged && isWorse(card)}
    />
  )
}
