// The working week: in words, as a form holds it, and as the records that save it.
import type { Values } from '../../../../base/api/types'
import { capital } from '../../../../base/format/text'
import type { Translate } from '../../../../base/i18n'
import type { OfficeHours } from './calls'
import type { calendarFirstTexts } from './texts.first'

/** Monday to Sunday, as the node numbers them. */
export const weekdays = [1, 2, 3, 4, 5, 6, 7] as const

/** The fields of the collection office_hours that hold times, in the order of a day. */
export const timeFields = ['SangTu', 'SangDen', 'ChieuTu', 'ChieuDen'] as const

/** Some weekdays with the times that were typed for them. */
export type Schedule = { weekdays: number[] } & Record<(typeof timeFields)[number], string>

export const emptySchedule: Schedule = { weekdays: [], SangTu: '', SangDen: '', ChieuTu: '', ChieuDen: '' }

/** Such as "Thứ Hai đến thứ Sáu, 7:30–11:30 và 13:30–17:00". */
export function describeHours({ weekdays: days, spans }: OfficeHours, t: Translate<typeof calendarFirstTexts>): string {
  const names = weekdays.filter((day) => days.includes(day)).map((day) => t(`hours.weekday${day}`))
  const inARow = days.length > 2 && Math.max(...days) - Math.min(...days) === days.length - 1
  const when = inARow ? t('hours.range', { first: names[0], last: names.at(-1) }) : names.join(', ')
  const times = spans.map(({ from, to }) => `${from}–${to}`).join(` ${t('hours.and')} `)
  return `${capital(when)}, ${times}`
}

/** Reads "7:30", "7h30", "7g" or "0730" as "07:30". Null if it is no time of day. */
export function parseTime(typed: string): string | null {
  const [, hour = '', minute = '00'] = /^(\d{1,2})\s*[:hg.]?\s*(\d{2})?$/i.exec(typed.trim()) ?? []
  return hour === '' || Number(hour) > 23 || Number(minute) > 59 ? null : `${hour.padStart(2, '0')}:${minute}`
}

export function toSchedule({ weekdays: days, spans }: OfficeHours): Schedule {
  const onlyAfternoon = spans.length === 1 && (parseTime(spans[0]?.from ?? '') ?? '') >= '12:00'
  const [morning, afternoon] = onlyAfternoon ? [undefined, spans[0]] : spans
  return {
    weekdays: days,
    SangTu: morning?.from ?? '',
    SangDen: morning?.to ?? '',
    ChieuTu: afternoon?.from ?? '',
    ChieuDen: afternoon?.to ?? '',
  }
}

/** What keeps a schedule from being saved, or null. One without weekdays is left out, and so has no fault. */
export function faultOf(schedule: Schedule): 'badTime' | 'incomplete' | 'order' | null {
  if (schedule.weekdays.length === 0) return null
  const has = timeFields.map((field) => schedule[field].trim() !== '')
  const times = timeFields.filter((_, i) => has[i]).map((field) => parseTime(schedule[field]) ?? '')
  if (times.includes('')) return 'badTime'
  if (times.length === 0 || has[0] !== has[1] || has[2] !== has[3]) return 'incomplete'
  const [first = '', second = '', third, fourth = ''] = times
  return first < second && (third === undefined || (second <= third && third < fourth)) ? null : 'order'
}

/**
 * A record sets the hours of the weekdays that it names and leaves the others alone. So a whole week needs a record for
 * each schedule, and one without times for the days on which the office is closed.
 */
export function toRecords(schedules: Schedule[], since: string): Values[] {
  const closed = weekdays.filter((day) => !schedules.some((schedule) => schedule.weekdays.includes(day)))
  return [...schedules, { ...emptySchedule, weekdays: closed }]
    .filter((schedule) => schedule.weekdays.length > 0)
    .map((schedule) => ({
      TuNgay: since,
      Thu: schedule.weekdays.map(String),
      ...Object.fromEntries(timeFields.map((field) => [field, parseTime(schedule[field])])),
    }))
}
