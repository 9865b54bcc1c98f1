// A directive's figure as a line, with a mark on the day of issue.
import { showDate } from '../../base/format/time'
import { Drawn } from '../overview/Graph'
import css from '../overview/kpi.module.css'
import { useFigureWords } from '../overview/words'
import type { Effect } from './calls'
import { directivesTexts } from './texts'

/** Returns where a day lies among evenly spaced days: 0 at the first, 1 at the second, and so on. */
export function positionAmong(days: string[], day: string): number {
  const [first = 0, second = 0] = days.map((one) => Date.parse(one))
  return (Date.parse(day) - first) / (second - first)
}

export function EffectLine({ effect, issued }: { effect: Effect; issued: string }) {
  const { t, number, language } = useFigureWords(directivesTexts)
  const points = effect.line?.points ?? []
  if (points.every(({ value }) => value === null)) return null
  const days = points.map(({ day }) => day)
  const label = t('directives.lineMark', { day: showDate(issued) })
  const values = points.map(
    ({ day, value }) => `${showDate(day)}: ${value === null ? '–' : number(value, effect.figure.unit)}`,
  )
  return (
    <div className={css.remark}>
      <Drawn
        description={[label, ...values].join('; ')}
        values={points.map(({ value }) => value)}
        target={effect.target}
        axes={{ labels: days.map(showDate), locale: language }}
        mark={{ at: positionAmong(days, issued), label }}
      />
      {t('directives.lineKey')}
    </div>
  )
}
