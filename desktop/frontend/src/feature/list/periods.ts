// The days that a filter asks for: how they are typed, and what its chip calls them.
import { folded } from '../../base/format/fold'
import { officeDay, parseDate, plusDays, readDay, showDate, showMonth } from '../../base/format/time'
import type { Translate } from '../../base/i18n'
import type { Condition } from '../../base/schema/search'
import type { listTexts } from './texts'

const between = (first: string, last: string): Condition => ({ from: showDate(first), to: showDate(last) })

const lastDayOf = (month: string) => plusDays(`${plusDays(`${month}-01`, 31).slice(0, 7)}-01`, -1)

const wholeMonth = (month: string) => between(`${month}-01`, lastDayOf(month))

const wholeYear = (year: number) => between(`${year}-01-01`, `${year}-12-31`)

export function usualPeriods(nowMs: number) {
  const today = officeDay(nowMs)
  const [month, year] = [today.slice(0, 7), Number(today.slice(0, 4))]
  return [
    { name: 'today', condition: between(today, today) },
    { name: 'thisMonth', condition: wholeMonth(month) },
    { name: 'lastMonth', condition: wholeMonth(plusDays(`${month}-01`, -1).slice(0, 7)) },
    { name: 'thisYear', condition: wholeYear(year) },
    { name: 'lastYear', condition: wholeYear(year - 1) },
  ] as const
}

const romanQuarters = ['i', 'ii', 'iii', 'iv']

/** The whole months from a first one on, or null if there is no such month. */
function months(year: number, first: number, count: number): Condition | null {
  const [from, last] = [first, first + count - 1].map((month) => parseDate(`1/${month}/${year}`))
  return from && last ? between(from, lastDayOf(last.slice(0, 7))) : null
}

/**
 * Reads a day, a month ("12/2026", "tháng 12 năm 2026"), a quarter ("quý 4", "Quý IV/2026") or a year. A month or a
 * quarter without a year is the latest that has begun.
 */
export function readPeriod(typed: string, nowMs: number): Condition | null {
  const [thisYear = 0, thisMonth = 0] = officeDay(nowMs).split('-').map(Number)
  const text = folded(typed)
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/nam nay$/, `nam ${thisYear}`)
    .replace(/nam (ngoai|truoc)$/, `nam ${thisYear - 1}`)
  const [, part = text, year] = /^(.*?)(?:^|[ ,/.-]+)(?:(?:nam|year) )?([12]\d{3})$/.exec(text) ?? []
  if (part === '' && year !== undefined) return wholeYear(Number(year))
  const latest = (first: number, count: number) =>
    months(Number(year ?? (first > thisMonth ? thisYear - 1 : thisYear)), first, count)
  const quarter = /^(?:quy|quarter|q) ?([1-4]|i{1,3}|iv)$/.exec(part)?.[1]
  if (quarter !== undefined) return latest(3 * (Number(quarter) || romanQuarters.indexOf(quarter) + 1) - 2, 3)
  const [, word, month] = /^(thang ?|month |t)?(\d\d?)$/.exec(part) ?? []
  if (month !== undefined && (word ?? year) !== undefined) return latest(Number(month), 1)
  const day = readDay(text.replace(/^ngay (?=\d)/, '').replace(/(?<=\d) (thang|nam) /g, '/'), nowMs)
  return day === null ? null : between(day, day)
}

export function periodText({ from = '', to = '' }: Condition, t: Translate<typeof listTexts>): string {
  const [first, last] = [parseDate(from), parseDate(to)]
  if (first !== null && last !== null) {
    const [month, year] = [first.slice(0, 7), first.slice(0, 4)]
    if (first === `${year}-01-01` && last === `${year}-12-31`) return t('filter.year', { year })
    if (first === `${month}-01` && last === lastDayOf(month)) return t('filter.month', { month: showMonth(month) })
    const quarter = Math.ceil(Number(first.slice(5, 7)) / 3)
    const whole = months(Number(year), 3 * quarter - 2, 3)
    if (whole?.from === showDate(first) && whole.to === showDate(last)) return t('filter.quarter', { quarter, year })
  }
  return rangeText(showDate(first ?? ''), showDate(last ?? ''), t)
}

/** Either end may be empty. */
export function rangeText(from: string, to: string, t: Translate<typeof listTexts>): string {
  if (from === to) return from
  if (from === '' || to === '') return from === '' ? t('filter.until', { to }) : t('filter.since', { from })
  return `${from} – ${to}`
}
