// Dates and moments as a Vietnamese office writes them: dd/mm/yyyy, office time.
//
// A date travels as "2026-11-23", a moment as UTC text or Unix milliseconds.
// Office time is +07:00 all year: the browser's own zone and clock decide nothing.

import { folded } from './fold'

export const dayMs = 86_400_000
export const officeOffsetMs = 7 * 3_600_000

const two = (n: number) => String(n).padStart(2, '0')
const four = (n: number) => String(n).padStart(4, '0')

type Parts = { day: number; month: number; year: number; hour: number; minute: number }

function officeParts(ms: number): Parts {
  const d = new Date(ms + officeOffsetMs)
  return {
    day: d.getUTCDate(),
    month: d.getUTCMonth() + 1,
    year: d.getUTCFullYear(),
    hour: d.getUTCHours(),
    minute: d.getUTCMinutes(),
  }
}

export function showMoment(ms: number): string {
  const p = officeParts(ms)
  return `${two(p.day)}/${two(p.month)}/${four(p.year)} ${two(p.hour)}:${two(p.minute)}`
}

/** "7:40", "7:40, 5/11", "5/11/2025": as much as tells when it was, seen from now. */
export function showSince(ms: number, nowMs: number): string {
  const [then, now] = [officeParts(ms), officeParts(nowMs)]
  const clock = `${then.hour}:${two(then.minute)}`
  const date = `${then.day}/${then.month}/${then.year}`
  if (then.year !== now.year) return ms > nowMs ? `${clock}, ${date}` : date
  return then.month === now.month && then.day === now.day ? clock : `${clock}, ${then.day}/${then.month}`
}

/** A stored moment at the very start of the office's day stands for a day without an hour, as imports give. */
function lacksHour(ms: number): boolean {
  return (ms + officeOffsetMs) % dayMs === 0
}

/** Like showSince, for a stored moment: one without an hour is shown as its day, such as "5/11". */
export function showStoredSince(ms: number, nowMs: number): string {
  const then = officeParts(ms)
  return lacksHour(ms) && then.year === officeParts(nowMs).year ? `${then.day}/${then.month}` : showSince(ms, nowMs)
}

/** Like showMoment, for a stored moment: one without an hour is shown as its day. */
export function showStoredMoment(ms: number): string {
  return lacksHour(ms) ? showDay(ms) : showMoment(ms)
}

export function showDay(ms: number): string {
  return showMoment(ms).slice(0, 10)
}

/** "2026-11-23" of the office's calendar. */
export function officeDay(ms: number): string {
  return new Date(ms + officeOffsetMs).toISOString().slice(0, 10)
}

/** The day that is so many days after a day such as "2026-11-23". */
export const plusDays = (day: string, days: number) =>
  new Date(Date.parse(day) + days * dayMs).toISOString().slice(0, 10)

/** The month on which a page opens: this one or, in its first ten days, the last. The leader's findings do the same. */
export const openingMonth = (ms: number) => plusDays(officeDay(ms), -10).slice(0, 7)

/** "2026-11" as "11/2026". */
export function showMonth(month: string): string {
  const [year, m] = month.split('-')
  return `${m ?? ''}/${year ?? ''}`
}

/** Shows a stored date; text that is none is shown as it is, never guessed at. */
export function showDate(iso: string): string {
  const m = /^(\d{4})-(\d{2})-(\d{2})$/.exec(iso)
  return m === null ? iso : `${m[3] ?? ''}/${m[2] ?? ''}/${m[1] ?? ''}`
}

export function showDateTime(iso: string): string {
  const ms = Date.parse(iso)
  return Number.isNaN(ms) ? iso : showMoment(ms)
}

/** A deadline that is a day alone, or at 00:00, ends with that day. Takes and gives text in full: "23/11/2026". */
export function toEndOfDay(deadline: string): string {
  const day = deadline.replace(/ 00:00$/, '')
  return parseDate(day) === null ? deadline : `${day} 23:59`
}

/** Milliseconds of a calendar day at 00:00 UTC, or null when there is no such day. */
function realDay(year: number, month: number, day: number): number | null {
  const ms = Date.UTC(year, month - 1, day)
  const d = new Date(ms)
  const same = d.getUTCFullYear() === year && d.getUTCMonth() === month - 1 && d.getUTCDate() === day
  return same && year >= 1000 ? ms : null
}

const dayPattern = /^(\d{1,2})[/.\- ](\d{1,2})[/.\- ](\d{4})$/
const denseDayPattern = /^(\d{2})(\d{2})(\d{4})$/

/** Reads what an officer types: 23/11/2026, 3-1-2026, 23112026. Null when it is no day. */
export function parseDate(text: string): string | null {
  const m = dayPattern.exec(text.trim()) ?? denseDayPattern.exec(text.trim())
  if (m === null) return null
  const ms = realDay(Number(m[3]), Number(m[2]), Number(m[1]))
  return ms === null ? null : new Date(ms).toISOString().slice(0, 10)
}

/** Whether text is written as a day, with or without an hour, that no calendar has: 31/02/2026. */
export function isNoDay(text: string): boolean {
  const day = text.trim().replace(/[ T]+\d{1,2}[:hg.]\d{2}$/i, '')
  return (dayPattern.test(day) || denseDayPattern.test(day)) && parseDate(day) === null
}

/** Reads "23/11/2026 16:30" in office time as UTC text. The hour is needed: it is never invented. */
export function parseDateTime(text: string): string | null {
  const m = /^(.+?)[ T]+(\d{1,2})[:hg.](\d{2})$/i.exec(text.trim())
  if (m === null) return null
  const date = parseDate(m[1] ?? '')
  const hour = Number(m[2])
  const minute = Number(m[3])
  if (date === null || hour > 23 || minute > 59) return null
  const ms = Date.parse(`${date}T00:00:00Z`) + (hour * 60 + minute) * 60_000 - officeOffsetMs
  return new Date(ms).toISOString().replace('.000Z', 'Z')
}

/** Words for a day near today, without accents, and how many days it is from today. */
const nearDays: Record<string, number> = {
  'hom nay': 0,
  nay: 0,
  today: 0,
  mai: 1,
  'ngay mai': 1,
  tomorrow: 1,
  'hom qua': -1,
  qua: -1,
  yesterday: -1,
  kia: 2,
  'ngay kia': 2,
}

function nearDay(text: string, nowMs: number): string | null {
  const word = nearDays[folded(text).replace(/\s+/g, ' ').trim()]
  if (word !== undefined) return showDay(nowMs + word * dayMs)
  const m = /^(\d{1,2})[/.\- ](\d{1,2})$/.exec(text.trim())
  if (m === null) return parseDate(text) === null ? null : text.trim()
  // Of three years the one that lies nearest: on 3 January "28/12" is last week.
  const year = officeParts(nowMs).year
  const days = [year - 1, year, year + 1].flatMap((y) => realDay(y, Number(m[2]), Number(m[1])) ?? [])
  const nearest = days.sort((a, b) => Math.abs(a - nowMs) - Math.abs(b - nowMs))[0]
  return nearest === undefined ? null : showDate(new Date(nearest).toISOString().slice(0, 10))
}

/** Writes a short date or moment in full: "23/12", "mai", "8h", "mai 8h30". Anything else stays as it is typed. */
export function inFull(typed: string, moment: boolean, nowMs: number): string {
  const clock = moment ? /^(.*?)\s*\b(\d{1,2})\s*(?:[hg:]|giờ)\s*(\d{2})?$/i.exec(typed.trim()) : null
  const [, before = typed, hour, minute = '00'] = clock ?? []
  const day = before === '' && hour !== undefined ? showDay(nowMs) : nearDay(before, nowMs)
  const iso = day === null ? null : parseDate(day)
  if (iso === null || Number(hour ?? 0) > 23 || Number(minute) > 59) return typed
  return hour === undefined ? showDate(iso) : `${showDate(iso)} ${hour.padStart(2, '0')}:${minute}`
}

/** The hour at the end of a typed date, as a document writes it: "8 giờ 30" for "mai 8h30". Null if there is none. */
export function hourIn(typed: string): string | null {
  const dotted = parseDateTime(typed) === null ? null : /(\d{1,2})\.(\d{2})$/.exec(typed.trim())
  const [, hour, minute = '00'] = dotted ?? /(?:^|[\sT])(\d{1,2})\s*(?:[hg:]|giờ)\s*(\d{2})?$/i.exec(typed.trim()) ?? []
  return hour === undefined || Number(hour) > 23 || Number(minute) > 59 ? null : `${Number(hour)} giờ ${minute}`
}

/**
 * What a date field keeps of a day that is typed with or without an hour. A `day` drops the hour. A `deadline` without
 * an hour ends with its day. A `moment` without an hour is now if the day is today, and else the start of that day.
 */
export type DateKind = 'day' | 'moment' | 'deadline'

/** Typed text as it will be saved, in full. Text that is no date stays as it is. */
export function completeDate(typed: string, kind: DateKind, nowMs: number): string {
  const full = inFull(typed, true, nowMs)
  const day = full.slice(0, 10)
  if (parseDate(full) === null && parseDateTime(full) === null) return typed
  if (kind === 'day') return parseDate(day) === null ? typed : day
  if (kind === 'deadline') return toEndOfDay(full)
  return full === showDay(nowMs) ? showMoment(nowMs) : full
}

/** Reads a date field as a day, "2026-11-23". Null when it holds no date. */
export function readDay(typed: string, nowMs: number): string | null {
  return parseDate(completeDate(typed, 'day', nowMs))
}

/** Reads a date field as UTC text. Null when it holds no date. */
export function readMoment(typed: string, kind: 'moment' | 'deadline', nowMs: number): string | null {
  const full = completeDate(typed, kind, nowMs)
  return parseDateTime(full) ?? parseDateTime(`${full} 00:00`)
}

/** How long ago, in its largest whole unit. A moment ahead of the node's clock counts as now. */
export function age(fromMs: number, nowMs: number): { unit: 'now' | 'minutes' | 'hours' | 'days'; count: number } {
  const minutes = Math.floor((nowMs - fromMs) / 60_000)
  if (minutes < 1) return { unit: 'now', count: 0 }
  if (minutes < 60) return { unit: 'minutes', count: minutes }
  if (minutes < 48 * 60) return { unit: 'hours', count: Math.floor(minutes / 60) }
  return { unit: 'days', count: Math.floor(minutes / 1440) }
}
