// Periods are ranges of days, written 2026-11-05. The arithmetic is in UTC, where no day is short.
import { dayMs, plusDays, showDate } from '../../base/format/time'
import type { Period } from './calls'

export const lengths = ['day', 'week', 'month', 'quarter', 'half', 'year'] as const
type Length = (typeof lengths)[number]

const months = { month: 1, quarter: 3, half: 6, year: 12 }
const dayAt = (ms: number) => new Date(ms).toISOString().slice(0, 10)

export const periodText = ({ from, to }: Period) => `${from}..${to}`

/** The period of a length that contains a day. */
export function around(day: string, length: Length): Period {
  const date = new Date(day)
  if (length === 'day') return { from: day, to: day }
  if (length === 'week') {
    const from = plusDays(day, -((date.getUTCDay() + 6) % 7))
    return { from, to: plusDays(from, 6) }
  }
  const first = date.getUTCMonth() - (date.getUTCMonth() % months[length])
  return {
    from: dayAt(Date.UTC(date.getUTCFullYear(), first, 1)),
    to: dayAt(Date.UTC(date.getUTCFullYear(), first + months[length], 0)),
  }
}

export const lengthOf = (period: Period) =>
  lengths.find((length) => periodText(around(period.from, length)) === periodText(period))

export function beside(period: Period, step: 1 | -1): Period {
  const length = lengthOf(period)
  if (length !== undefined) return around(plusDays(step > 0 ? period.to : period.from, step), length)
  const days = step * ((Date.parse(period.to) - Date.parse(period.from)) / dayMs + 1)
  return { from: plusDays(period.from, days), to: plusDays(period.to, days) }
}

export function showPeriod(period: Period): string {
  const [from, to] = [showDate(period.from), showDate(period.to)]
  const short: Partial<Record<Length | 'range', string>> = {
    day: from,
    month: from.slice(3),
    quarter: `Q${Number(period.to.slice(5, 7)) / 3}/${from.slice(6)}`,
    year: from.slice(6),
  }
  return short[lengthOf(period) ?? 'range'] ?? `${from.slice(6) === to.slice(6) ? from.slice(0, 5) : from} – ${to}`
}

/** Whether the period before was cut to as many days as have passed of a running one. */
export const isShortened = (before: Period, period: Period) => plusDays(before.to, 1) < period.from

/** Names the days with which the last of some periods is compared, if they are only a part of the period before. */
export function shortenedDays(periods: Period[]): string | undefined {
  const [before, now] = [periods.at(-2), periods.at(-1)]
  if (!before || !now || !isShortened(before, now)) return undefined
  const [from, to] = [showDate(before.from), showDate(before.to)]
  if (lengthOf(now) === 'year') return showPeriod(before)
  return from === to ? to.slice(0, 5) : `${from.slice(0, 5)}–${to.slice(0, 5)}`
}

/** Names a point by its month, quarter or year, or else by its last day. `latest` ends with the page's period. */
export function axisLabel(point: Period, latest: Period[]): string {
  const [before, now = point] = [latest.at(-2), latest.at(-1)]
  const length = lengthOf(now)
  if (length === 'month' || length === 'quarter' || length === 'year') return showPeriod(around(point.from, length))
  const running = point.from === now.from && before !== undefined && isShortened(before, now)
  return showDate(running ? plusDays(now.from, (Date.parse(before.to) - Date.parse(before.from)) / dayMs) : point.to)
}
