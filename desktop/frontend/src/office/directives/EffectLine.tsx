// A directive's figure as a line, with a mark on the day of issue.
import { showDate } from '../../base/format/time'
import { Chart } from '../../base/ui/Chart'
import { useFigureWords } from '../overview/words'
import type { Effect } from './calls'
import { directivesTexts } from './texts'

/** Returns where a day lies among evenly spaced days: 0 at the first, 1 at the second, and so on. */
export function positionAmong(days: string[], day: string): number {
  const [first = 0, second = 0] = days.map((one) => Date.parse(one))
  return (Date.parse(day) - first) / (second - first)
}

export function EffectLine({ effect, issued }: { effect: Effect; issued: string }) {
  const { t, number } = useFigureWords(directivesTexts)
  const points = effect.line?.points ?? []
  const days = points.map(({ day }) => day)
  const label = t('directives.lineMark', { day: showDate(issued) })
  const values = points.map(
    ({ day, value }) => `${showDate(day)}: ${value === null ? '–' : number(value, effect.figure.unit)}`,
  )
  const target = t('figures.target', { value: number(effect.target, effect.figure.unit) })
  return (
    <Chart
      description={[label, ...values].join('; ')}
      series={[{ values: points.map(({ value }) => value) }]}
      labels={days.map(showDate)}
      target={{ value: effect.target, label: target }}
      mark={{ at: positionAmong(days, issued), label }}
    />
  )
}
