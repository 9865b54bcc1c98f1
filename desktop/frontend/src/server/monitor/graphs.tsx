// The few graphs of a province. Each has its scale, and says in words what it shows.
import { showCount } from '../../base/format/number'
import { dayMs, officeOffsetMs, showDay, showMoment, showSince } from '../../base/format/time'
import { useWords, type Translate } from '../../base/i18n'
import { Chart } from '../../base/ui/Chart'
import css from './offices.module.css'
import type { OfficeMachine } from './calls'
import { watchTexts } from './texts'
import { dayAndMonth } from './words'

/** A tall bar for each day with a contact, and a low one for each without. Two paths draw all, since rows are many. */
export function ContactStrip({ days, t }: { days: string; t: Translate<typeof watchTexts> }) {
  const bars = (mark: string, height: number) =>
    days
      .split('')
      .map((day, i) => (day === mark ? `M${i * 8 + 1} 15h4v${-height}h-4z` : ''))
      .join('')
  const counts = { n: days.split('1').length - 1, all: days.replaceAll('-', '').length }
  return (
    <svg className={css.contacts} width={days.length * 8 - 2} height="16" role="img">
      <title>{t('offices.contactDays', counts)}</title>
      <path d={bars('1', 14)} />
      <path d={bars('0', 2)} data-silent />
    </svg>
  )
}

/** The two ends of a graph's time. */
function Days({ from, until }: { from: number; until: number }) {
  return (
    <small className={css.across} aria-hidden="true">
      <span>{until - from < dayMs ? showSince(from, until) : showDay(from)}</span>
      <span>{until - from < dayMs ? showSince(until, until) : showDay(until)}</span>
    </small>
  )
}

/** What had not reached the province on each of the last days. */
export function UnsentGraph({ days, now }: { days: number[]; now: number }) {
  const { t, language } = useWords(watchTexts)
  const [most, today] = [Math.max(0, ...days), days.at(-1) ?? 0].map((n) => showCount(n, language))
  const description = t('offices.unsentGraph', { most, today })
  const labels = days.map((_, i) => dayAndMonth(now - (days.length - 1 - i) * dayMs))
  return (
    <figure className={css.graph}>
      <Chart description={description} labels={labels} series={[{ values: days }]} />
      <figcaption aria-hidden="true">{description}</figcaption>
    </figure>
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
      <Days from={from} until={until} />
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
  const times = points.map(({ at_ms }) => at_ms)
  const labels = times.map((ms) => dayAndMonth(ms))
  const graph = (name: string, values: number[], unit = '') => {
    const description = `${name}, ${t('offices.graphMost', { n: showCount(Math.max(...values), language) + unit })}`
    return (
      <figure className={css.graph}>
        <figcaption aria-hidden="true">{description}</figcaption>
        <Chart description={description} labels={labels} times={times} series={[{ values }]} />
      </figure>
    )
  }
  return (
    <div className={css.pair}>
      {graph(
        t('offices.graphUnsent'),
        points.map(({ unsent }) => unsent),
      )}
      {graph(
        t('offices.graphFull'),
        points.map(({ full }) => full),
        ' %',
      )}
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
      <div className={css.plot}>
        <small className={css.down} aria-hidden="true">
          <span>0:00</span>
          <span>12:00</span>
          <span>24:00</span>
        </small>
        <svg viewBox="0 0 360 96" className={css.hours} aria-hidden="true">
          <rect width="360" height="96" className={css.ground} />
          {places
            .filter(({ day }) => day >= 0)
            .map(({ day, hour }) => (
              <rect key={`${day} ${hour}`} x={day * 4} y={hour * 4} width="3.6" height="3.6" />
            ))}
        </svg>
        <Days from={now - 89 * dayMs} until={now} />
      </div>
      <figcaption>{t('offices.touchedHint', { n: new Set(places.map(({ day }) => day)).size })}</figcaption>
    </figure>
  )
}
