// How a pack's field looks as text that a person types or reads, and back.
// Nothing here knows a collection by name: everything follows from /schema.
import type { CodeList, Collection, Field, Rec, Schema, Value, Values } from '../api/types'
import { isNoDay, parseDate, parseDateTime, showDate, showDateTime, toEndOfDay, type DateKind } from '../format/time'
import { readNumber, typedNumber, type NumberComplaint } from './numbers'

export function findField(collection: Collection, name: string): Field | undefined {
  return collection.fields.find((field) => field.name === name)
}

export function listOf(schema: Schema, field: Field): CodeList | null {
  return field.list === null ? null : (schema.code_lists[field.list] ?? null)
}

export function dateKind({ type, deadline }: Field): DateKind {
  return type === 'date' ? 'day' : deadline === true ? 'deadline' : 'moment'
}

/** The links that point at a collection, each with the collection that has it. */
export function linksTo(schema: Schema, id: string) {
  return schema.collections.flatMap((collection) =>
    collection.fields.flatMap(({ name, link }) => (link?.to === id ? [{ collection, name, link }] : [])),
  )
}

/** A list is bound to its items only when an official text or a source says so. */
export function isClosed(list: CodeList | null): boolean {
  return list !== null && !list.open
}

/** A datetime field's value. Without an hour, a deadline is shown as the end of its day, and a moment as its day. */
export function showMomentOf(field: Field, iso: string): string {
  return field.deadline === true ? toEndOfDay(showDateTime(iso)) : showDateTime(iso).replace(/ 00:00$/, '')
}

/** The text that stands in the field's input for a stored value; "" for a missing one. */
export function toTyped(field: Field, value: Value | undefined): string {
  if (value === null || value === undefined) return ''
  if (Array.isArray(value)) return value.join('\n')
  if (typeof value === 'number') return typedNumber(field, value)
  if (field.type === 'date') return showDate(String(value))
  // A moment keeps its 00:00. Without it, one of today would be read back as now.
  if (field.type === 'datetime' && field.deadline !== true) return showDateTime(String(value))
  if (field.type === 'datetime') return showMomentOf(field, String(value))
  return String(value)
}

export type Complaint =
  | { kind: 'required' | 'badDate' | 'badDateTime' | 'noSuchDay' | NumberComplaint | 'notInList' }
  | { kind: 'tooLong'; max: number; length: number }

export type Reading = { value: Value; complaint?: never } | { value?: never; complaint: Complaint }

/** Reads typed text as the field's value. Blank text is a missing value, which only `required` minds. */
export function fromTyped(field: Field, list: CodeList | null, typed: string): Reading {
  if (typed.trim() === '')
    return field.required && field.generated === '' ? { complaint: { kind: 'required' } } : { value: null }
  switch (field.type) {
    case 'date':
      return orComplain(parseDate(typed), isNoDay(typed) ? 'noSuchDay' : 'badDate')
    case 'datetime':
      return orComplain(
        parseDateTime(typed) ?? parseDateTime(`${typed} 00:00`),
        isNoDay(typed) ? 'noSuchDay' : 'badDateTime',
      )
    case 'bool':
      return { value: typed === 'true' }
    case 'integer':
    case 'decimal':
    case 'money': {
      const read = readNumber(field, typed)
      return typeof read === 'number' ? { value: read } : { complaint: { kind: read } }
    }
    case 'list':
      return readList(field, list, typed)
    case 'code':
      return inList(list, typed) ? { value: typed.trim() } : { complaint: { kind: 'notInList' } }
    default:
      return readText(field, typed)
  }
}

function orComplain(value: string | number | null, kind: Exclude<Complaint['kind'], 'tooLong'>): Reading {
  return value === null ? { complaint: { kind } } : { value }
}

function inList(list: CodeList | null, code: string): boolean {
  return list === null || list.open || list.items.some((item) => item.code === code.trim())
}

function readText(field: Field, typed: string): Reading {
  const length = countCharacters(typed)
  if (field.max > 0 && length > field.max) return { complaint: { kind: 'tooLong', max: field.max, length } }
  return { value: typed }
}

function readList(field: Field, list: CodeList | null, typed: string): Reading {
  const items = splitLines(typed)
  const long = items.map(countCharacters).find((length) => field.max > 0 && length > field.max)
  if (long !== undefined) return { complaint: { kind: 'tooLong', max: field.max, length: long } }
  return items.every((item) => inList(list, item)) ? { value: items } : { complaint: { kind: 'notInList' } }
}

/** Characters as the node counts them: Unicode code points. */
export function countCharacters(text: string): number {
  return Array.from(text).length
}

export function splitLines(typed: string): string[] {
  return typed
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
}

const temporaryPrefix = 'TẠM-'

/** True when the code was given by a device for the time being; an imported or official one isn't. */
export function isTemporary(field: Field, value: Value | undefined): boolean {
  return field.generated !== '' && typeof value === 'string' && value.normalize('NFC').startsWith(temporaryPrefix)
}

const yearlyNumber = /^[1-9]\d*-\d\/\d{4}$/

/**
 * A record's number as lists and titles show it: its consecutive number if it has one, or else its own with the
 * register's prefix. In place of a temporary one, it is the national system's code that an import brought, if any.
 */
export function shownCode(collection: Collection, record: Rec): string | null {
  const field = findField(collection, collection.code ?? '')
  const code = field && record.values[field.name]
  const number = record.values[collection.consecutive ?? '']
  if (typeof number === 'string' && number !== code) return `Số ${number}`
  if (field === undefined || typeof code !== 'string' || isTemporary(field, code)) {
    const official = record.values[collection.official ?? '']
    return typeof official === 'string' ? official : null
  }
  return collection.code_prefix !== undefined && yearlyNumber.test(code) ? `${collection.code_prefix} ${code}` : code
}

/** The calendar stores whether a day is worked. People are asked whether it is a day off or a make-up day. */
export function isDayKind(collection: Pick<Collection, 'id'>, field: Field): boolean {
  return collection.id === 'office_days' && field.name === 'LamViec'
}

/** The one field that the page never saves unanswered, although programs and imports may leave it out. */
export const urgency = 'Khan'

export const isUrgency = ({ id }: Pick<Collection, 'id'>, name: string) => id === 'petitions' && name === urgency

/** A field is marked when the record says so, or when its cell does. */
export function isConflicted(record: Rec, name: string): boolean {
  return record.conflicts.includes(name) || record.cells?.[name]?.conflict === true
}

/** The fields in the order of the form; those that no section names come last. Answers have no place in it. */
export function layout(collection: Collection): { label: Collection['label'] | null; fields: Field[] }[] {
  const named = new Set(collection.sections.flatMap((section) => section.fields))
  const sections = collection.sections.map((section) => ({
    label: section.label,
    fields: section.fields.flatMap((name) => findField(collection, name) ?? []),
  }))
  const rest = collection.fields.filter(
    ({ name, link, answer }) => !named.has(name) && link === undefined && answer !== true,
  )
  return rest.length === 0 ? sections : [...sections, { label: null, fields: rest }]
}

/** The statuses that may follow, or null when the pack names no order and any may. */
export function nextStatuses(collection: Collection, status: Value | undefined): string[] | null {
  const next = collection.statuses?.next
  if (next === null || next === undefined) return null
  return typeof status === 'string' ? (next[status] ?? []) : []
}

/** A field's value if it is a text, and "" otherwise. */
export function textIn(values: Values | undefined, name: string): string {
  const value = values?.[name]
  return typeof value === 'string' ? value : ''
}

export const isEmpty = (value: Value | undefined) =>
  value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0)

/** What a short form asks for. It leaves out a task's product and quantity until the office has a catalogue. */
export function worthAsking(schema: Schema, collection: Collection, names: string[]): string[] {
  if (collection.id !== 'tasks' || schema.code_lists.SanPhamCongViec?.items.length) return names
  return names.filter((name) => name !== 'MaSanPham' && name !== 'SoSanPham')
}
