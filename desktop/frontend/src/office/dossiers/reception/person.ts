// What is known of a person at the counter: read from an identity card, and looked at for slips of the finger.
import { folded } from '../../../base/format/fold'
import { dayMs, officeDay, parseDate, showDate } from '../../../base/format/time'
import { isYear } from './answers'

export type PersonDraft = { name: string; number: string; phone: string; address: string; born: string }

export const nobody: PersonDraft = { name: '', number: '', phone: '', address: '', born: '' }

/** "14021990" as a calendar day; empty if it is none. */
function cardDay(digits: string): string {
  const m = /^(\d{2})(\d{2})(\d{4})$/.exec(digits)
  return m === null ? '' : showDate(`${m[3] ?? ''}-${m[2] ?? ''}-${m[1] ?? ''}`)
}

/** Reads a scanned identity card: number|older number|name|born|sex|address|issued. Null for anything else. */
export function readCard(text: string): PersonDraft | null {
  const [number, , name, born, , address, issued = ''] = text.split('|').map((part) => part.trim())
  if (number === undefined || !/^\d{12}$/.test(number) || name === undefined || name === '') return null
  if (cardDay(issued) === '') return null // A scanner types key by key, and hasn't finished yet.
  return { name, number, phone: '', address: address ?? '', born: cardDay(born ?? '') }
}

/** Somebody who was here before. */
export function knownPerson({ name, number, phone, address, born }: PersonDraft): PersonDraft {
  return { name, number, phone, address, born: showDate(born) }
}

/** Whether typed text is all of somebody's number or telephone. A name identifies nobody, since many share one. */
export const identifies = (typed: string, { number, phone }: PersonDraft) =>
  /\d/.test(typed) && [number, phone].map(digits).includes(digits(typed))

/** Whether text says that there is no such thing, such as no identity card. */
export const saysNone = (text: string) => /^(khong|khong co|chua co|khong ro|none)$/.test(folded(text).trim())

const digits = (text: string) => (saysNone(text) ? '' : text).replace(/[\s.()-]/g, '')

export type Slip = 'number' | 'phone' | 'born' | 'noDay' | 'future' | 'old' | 'otherName'

/** Whether a day was typed that is still to come: nobody is born on one. */
export function isToCome(typed: string, nowMs: number | null): boolean {
  const day = isYear(typed) ? `${typed.trim()}-01-01` : parseDate(typed)
  return day !== null && nowMs !== null && day > officeDay(nowMs)
}

/** Whether something was typed that is neither a year nor a day of the calendar. */
export const isNoDay = (typed: string) => typed.trim() !== '' && !isYear(typed) && parseDate(typed) === null

/** What looks like a slip of the finger. It is pointed out once, and then taken as it is. */
export function slipsOf(person: PersonDraft, receivedMs: number | null, nowMs: number): Slip[] {
  const number = digits(person.number)
  const phone = digits(person.phone).replace(/^\+84/, '0')
  return [
    ...(number === '' || /^(\d{9}|\d{10}|\d{12}|\d{13}|[A-Za-z]\d{7,8})$/.test(number) ? [] : (['number'] as const)),
    ...(phone === '' || /^0\d{9,10}$/.test(phone) ? [] : (['phone'] as const)),
    ...(isToCome(person.born, nowMs) ? (['born'] as const) : []),
    ...(isNoDay(person.born) ? (['noDay'] as const) : []),
    ...(receivedMs !== null && receivedMs > nowMs + dayMs / 2 ? (['future'] as const) : []),
    ...(receivedMs !== null && receivedMs < nowMs - 60 * dayMs ? (['old'] as const) : []),
  ]
}
