// The page's charts: lines, and a bar for a table's row. Their sizes follow the text's, so they need no measuring, and
// they suit the meeting room and paper as they are.
import type { CSSProperties } from 'react'
import { useWords } from '../i18n'
import css from './chart.module.css'

/** A null is a gap in the line. A `quiet` line is what another is compared with. */
export type Series = { values: (number | null)[]; name?: string; quiet?: boolean }

type Props = {
  /** Tells all that the chart shows, for those who can't see it. */
  description: string
  series: Series[]
  /** The name of each point. A chart without them is a small trend, which has no axes. */
  labels?: string[] | undefined
  /** When each point was, if they aren't evenly spaced. */
  times?: number[]
  target?: { value: number; label: string } | undefined
  band?: { low: number; high: number; label: string } | undefined
  /** A vertical line. `at` counts in points from the first, and may lie between two. */
  mark?: { at: number; label: string }
  /** Makes the latest point red. Words beside the chart have to say why. */
  alarm?: boolean
}

/** Returns three to five round numbers that enclose all the values. */
export function scaleOf(values: number[]): number[] {
  const [least, most] = [Math.min(...values), Math.max(...values)]
  const [low, high] = least < most ? [least, most] : [Math.min(0, least), most < 0 ? 0 : most || 1]
  const rough = Math.max((high - low) / 3, values.every(Number.isInteger) ? 1 : 0)
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10)
  const first = Math.floor(low / step)
  return Array.from({ length: Math.ceil(high / step) - first + 1 }, (_, i) => (first + i) * step)
}

const mostLabels = 4

export function Chart({ description, series, labels, times, target, band, mark, alarm = false }: Props) {
  const { language } = useWords()
  const known = series.flatMap(({ values }) => values.filter((value) => value !== null))
  if (known.length === 0) return null
  const all = [...known, ...(target ? [target.value] : []), ...(band ? [band.low, band.high] : [])]
  const scale = labels ? scaleOf(all) : all
  const [bottom, top] = [Math.min(...scale), Math.max(...scale)]
  const last = Math.max(...series.map(({ values }) => values.length)) - 1
  const time = (i: number) => (times?.[i] ?? i) - (times?.[0] ?? 0)
  const x = (i: number) => (time(last) === 0 ? 50 : (100 * time(i)) / time(last))
  const y = (value: number) => (top === bottom ? 50 : (100 * (top - value)) / (top - bottom))
  const ticks = (labels ? scale : []).map((value) => ({
    value,
    text: value.toLocaleString(language, { notation: top >= 1e5 ? 'compact' : 'standard' }),
  }))
  const every = Math.max(1, times ? last : Math.ceil(last / (mostLabels - 1)))
  const highestEnd = Math.max(...series.map(({ values }) => values[last] ?? -Infinity))
  const highest = series.find(({ values }) => values[last] === highestEnd)
  // The target's name stands just above its line.
  const hidesTarget = (i: number) =>
    series.some(({ values }) => Math.abs(y(target?.value ?? NaN) - 6 - y(values[i] ?? NaN)) < 10)
  const room = {
    '--ticks': Math.max(0, ...ticks.map(({ text }) => text.length)),
    '--names': Math.max(0, ...series.map(({ name = '' }) => name.length)),
  } as CSSProperties
  return (
    <span className={css.chart} data-large={labels && true} role="img" aria-label={description} title={description}>
      <span className={css.area} style={room}>
        {ticks.map(({ value, text }) => (
          <i key={value} className={css.tick} style={{ top: `${y(value)}%` }}>
            <small>{text}</small>
          </i>
        ))}
        {band && (
          <i className={css.band} style={{ top: `${y(band.high)}%`, bottom: `${100 - y(band.low)}%` }}>
            <small>{band.label}</small>
          </i>
        )}
        {target && (
          <i
            className={css.target}
            data-crossed={(mark !== undefined && x(mark.at) > 75) || (hidesTarget(last) && !hidesTarget(0))}
            style={{ top: `${y(target.value)}%` }}
          >
            {labels && <small>{target.label}</small>}
          </i>
        )}
        {mark && (
          <i className={css.mark} data-late={x(mark.at) > 50} style={{ left: `${x(mark.at)}%` }}>
            <small>{mark.label}</small>
          </i>
        )}
        {series.map((one, n) => {
          const { values, name, quiet } = one
          const isGap = (i: number) => (values[i] ?? null) === null
          const path = values.map((value, i) =>
            value === null ? '' : `${isGap(i - 1) ? 'M' : 'L'}${x(i)} ${y(value)}`,
          )
          return (
            <span key={n} className={css.line} data-quiet={quiet}>
              <svg viewBox="0 0 100 100" preserveAspectRatio="none">
                <path d={path.join('')} />
              </svg>
              {values.map(
                (value, i) =>
                  value !== null &&
                  (i === last || (isGap(i - 1) && isGap(i + 1))) && (
                    <i key={i} data-alarm={alarm && i === last} style={{ left: `${x(i)}%`, top: `${y(value)}%` }}>
                      {i === last && name !== undefined && <small data-highest={one === highest}>{name}</small>}
                    </i>
                  ),
              )}
            </span>
          )
        })}
        {labels?.map(
          (label, i) =>
            (last - i) % every === 0 && (
              <small key={i} className={css.label} style={{ left: `${x(i)}%` }}>
                {label}
              </small>
            ),
        )}
      </span>
    </span>
  )
}

type BarProps = { value: number; most: number; target?: number | null; tone?: 'bad' | 'wait' | 'quiet' | undefined }

/** A value as a length. The row that holds it has the name and the number. */
export function Bar({ value, most, target = null, tone }: BarProps) {
  const share = (n: number) => `${(100 * Math.max(0, n)) / (most || 1)}%`
  return (
    <span className={css.bar} data-tone={tone} aria-hidden>
      <i style={{ width: share(value) }} />
      {target !== null && target > 0 && <u style={{ left: share(target) }} />}
    </span>
  )
}
