// The few graphs of a province: lines without axes, with their figures in words beside them.
import { showCount } from '../../base/format/number'
import { dayMs, officeOffsetMs, showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Card } from '../../base/ui/Page'
import css from './offices.module.css'
import type { OfficeMachine } from './calls'
import { watchTexts } from './texts'

const width = 340
const height = 64

/** A line through figures of which the highest touches the top. */
function Line({ at, values, most }: { at: number[]; values: number[]; most: number }) {
  const [first = 0, last = 1] = [at[0], at.at(-1)]
  const x = (value: number) => ((value - first) / Math.max(1, last - first)) * (width - 8) + 4
  const y = (value: number) => height - 4 - (value / Math.max(1, most)) * (height - 12)
  return (
    <path
      d={values.map((value, i) => `${i === 0 ? 'M' : 'L'}${x(at[i] ?? 0).toFixed(1)} ${y(value).toFixed(1)}`).join(' ')}
    />
  )
}

/** What had not reached the province on each of the last days. */
export function UnsentGraph({ days }: { days: number[] }) {
  const { t, language } = useWords(watchTexts)
  const most = Math.max(0, ...days)
  const today = days.at(-1) ?? 0
  if (most === 0) return null
  return (
    <Card flush title={t('offices.unsentTitle')} aside={t('offices.unsentDays')}>
      <figure className={css.graph}>
        <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
          <Line at={days.map((_, i) => i)} values={days} most={most} />
        </svg>
        <figcaption>
          {t('offices.unsentGraph', { most: showCount(most, language), today: showCount(today, language) })}
        </figcaption>
      </figure>
    </Card>
  )
}

/** When a machine ran, was off, or nobody knows. */
export function TimelineGraph({
  stretches,
  from,
  until,
}: {
  stretches: OfficeMachine['stretches']
  from: number
  until: number
}) {
  const { t } = useWords(watchTexts)
  const share = (ms: number) => Math.min(100, Math.max(0, ((ms - from) / (until - from)) * 100))
  const kinds = [...new Set(stretches.map(({ kind }) => kind))]
  return (
    <figure className={css.graph}>
      <div className={css.strip} role="img" aria-label={t('offices.timeline')}>
        {stretches
          .filter(({ until_ms }) => until_ms > from)
          .map(({ kind, from_ms, until_ms }) => (
            <i
              key={from_ms}
              data-kind={kind}
              title={`${t(`offices.kind.${kind}`)}: ${showMoment(from_ms)} – ${showMoment(until_ms)}`}
              style={{ left: `${share(from_ms)}%`, width: `${Math.max(0.3, share(until_ms) - share(from_ms))}%` }}
            />
          ))}
      </div>
      <figcaption className={css.key}>
        {kinds.map((kind) => (
          <span key={kind}>
            <i data-kind={kind} />
            {t(`offices.kind.${kind}`)}
          </span>
        ))}
      </figcaption>
    </figure>
  )
}

/** A machine's unsent saves and its disk, as it said. */
export function PointGraphs({ points }: { points: OfficeMachine['points'] }) {
  const { t, language } = useWords(watchTexts)
  if (points.length < 2) return null
  const at = points.map(({ at_ms }) => at_ms)
  const unsent = points.map((point) => point.unsent)
  const full = points.map((point) => point.full)
  return (
    <div className={css.pair}>
      <figure className={css.graph}>
        <figcaption>
          {t('offices.graphUnsent')}, {t('offices.graphMost', { n: showCount(Math.max(...unsent), language) })}
        </figcaption>
        <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
          <Line at={at} values={unsent} most={Math.max(...unsent)} />
        </svg>
      </figure>
      <figure className={css.graph}>
        <figcaption>
          {t('offices.graphFull')}, {t('offices.graphMost', { n: `${Math.max(...full)} %` })}
        </figcaption>
        <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
          <Line at={at} values={full} most={100} />
        </svg>
      </figure>
    </div>
  )
}

/** The hours of the last 90 days with a contact: a column a day, from midnight down. */
export function TouchedGraph({ hours, now }: { hours: number[]; now: number }) {
  const { t } = useWords(watchTexts)
  const today = Math.floor((now + officeOffsetMs) / dayMs)
  const places = hours.map((ms) => {
    const local = ms + officeOffsetMs
    const day = Math.floor(local / dayMs)
    return { day: 89 - (today - day), hour: Math.floor((local - day * dayMs) / 3_600_000) }
  })
  return (
    <figure className={css.graph}>
      <figcaption>{t('offices.touched')}</figcaption>
      <svg viewBox="0 0 360 96" className={css.hours} aria-hidden="true">
        <rect width="360" height="96" className={css.ground} />
        {places
          .filter(({ day }) => day >= 0)
          .map(({ day, hour }) => (
            <rect key={`${day} ${hour}`} x={day * 4} y={hour * 4} width="3.6" height="3.6" />
          ))}
      </svg>
      <figcaption>{t('offices.touchedHint', { n: new Set(places.map(({ day }) => day)).size })}</figcaption>
    </figure>
  )
}
