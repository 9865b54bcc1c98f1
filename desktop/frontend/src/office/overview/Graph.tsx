import { lazyComponent } from '../../base/loading'
import css from './kpi.module.css'
import { axisLabel, showPeriod } from './periods'
import type { Line } from './Plot'
import { useFigureWords } from './words'
import type { Card, Period } from './calls'

// Figures stay readable if the library can't be loaded, or fails on the browser's locale.
const Plot = lazyComponent(() => import('./Plot'), 'default', { quiet: true })

/** A figure over the last periods, or if it is large, over those that it was judged by. Its name tells all its values. */
export function Graph({ card, periods: last, large = false }: { card: Card; periods: Period[]; large?: boolean }) {
  const { number, language } = useFigureWords()
  const { low = null, high = null, points = [], left_out: leftOut } = card.usual ?? {}
  // With communes left out, the judged values aren't those of the number above the graph.
  const band = large && leftOut === 0 && low !== null && high !== null && { low, high }
  const periods = band ? points : last
  const values: (number | null)[] = band ? points.map(({ value }) => value) : card.trend
  if (values.every((value) => value === null)) return null
  const names = periods.map(showPeriod)
  const told = values.map((value, i) => `${names[i]}: ${value === null ? '–' : number(value, card.unit)}`).join('; ')
  const labels = periods.map((period) => axisLabel(period, last))
  return (
    <Drawn
      description={told}
      values={values}
      target={card.target}
      {...(band && { band })}
      {...(large && { axes: { labels, locale: language } })}
    />
  )
}

/** A line with its description for those who can't see it. It is large if it has axes. */
export function Drawn({ description, ...line }: Line & { description: string }) {
  return (
    <span className={css.graph} data-large={line.axes && true} role="img" aria-label={description} title={description}>
      <Plot {...line} />
    </span>
  )
}
