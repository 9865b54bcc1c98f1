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

/** Reads a day, a month ("12/2026", "tháng 12") or a year. A month without a year is the latest that has begun. */
export function readPeriod(typed: string, nowMs: number): Condition | null {
  const text = folded(typed).trim()
  const year = /^(?:(?:nam|year) )?([12]\d{3})$/.exec(text)?.[1]
  if (year !== undefined) return wholeYear(Number(year))
  const [, month, ofYear] =
    /^(?:(?:thang|month) )?(\d\d?)[/.-]([12]\d{3})$/.exec(text) ?? /^(?:thang|month) (\d\d?)$/.exec(text) ?? []
  if (month === undefined) {
    const day = readDay(typed, nowMs)
    return day === null ? null : between(day, day)
  }
  const [thisYear = 0, thisMonth = 0] = officeDay(nowMs).split('-').map(Number)
  const first = parseDate(`1/${month}/${ofYear ?? (Number(month) > thisMonth ? thisYear - 1 : thisYear)}`)
  return first === null ? null : wholeMonth(first.slice(0, 7))
}

export function periodText({ from = '', to = '' }: Condition, t: Translate<typeof listTexts>): string {
  const [first, last] = [parseDate(from), parseDate(to)]
  if (first !== null && last !== null) {
    const [month, year] = [first.slice(0, 7), first.slice(0, 4)]
    if (first === `${year}-01-01` && last === `${year}-12-31`) return t('filter.year', { year })
    if (first === `${month}-01` && last === lastDayOf(month)) return t('filter.month', { month: showMonth(month) })
  }
  return rangeText(showDate(first ?? ''), showDate(last ?? ''), t)
}

/** Either end may be empty. */
export function rangeText(from: string, to: string, t: Translate<typeof listTexts>): string {
  if (from === to) return from
  if (from === '' || to === '') return from === '' ? t('filter.until', { to }) : t('filter.since', { from })
  return `${from} – ${to}`
}
