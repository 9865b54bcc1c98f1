// What of a dossier the official system's form asks for, in its order, each as that form takes it.
import type { Collection, Field, Rec, Schema, Value } from '../../../base/api/types'
import { showDate, showDateTime } from '../../../base/format/time'
import { questionsIn, typedAnswer, unreadLines } from '../reception/answers'
import { leftForLater, unlisted } from '../reception/state'
import { findField, listOf } from '../../../base/schema/fields'

/** A line of the office's order: a field, and what the official form calls it; '' for its own name. */
export type Line = { field: string; called: string }

export function readLine(text: string): Line {
  const [field = '', ...called] = text.trim().split(/\s+/)
  return { field, called: called.join(' ') }
}

export const writeLine = ({ field, called }: Line) => `${field} ${called}`.trim()

/** Holds the official code; the node checks it, so that no page lets a wrong one through. */
export const officialField = 'MaTrenCong'

/** One thing to copy. A `choice` is picked from a menu on the portal, so it is only shown. */
export type Entry = { key: string; label: string; text: string; choice?: boolean }

/**
 * Fields without a value are left out, as are answers that were left for later, and a fee of 0. A list whose items are
 * "question: answer" gives an entry for each; `questions` are those that are known, for one may have a colon in it.
 */
export function entriesOf(
  schema: Schema,
  collection: Collection,
  record: Rec,
  order: Line[],
  nameOf: (field: Field) => string,
  questions: string[] = [],
): Entry[] {
  return order.flatMap(({ field: name, called }, at) => {
    const field = findField(collection, name)
    const paid = name === collection.fee?.amount ? record.paid : undefined
    const value = paid ?? record.values[name] ?? record.values[field?.year ?? ''] ?? null
    if (field === undefined || value === null || (name === collection.fee?.amount && Number(value) <= 0)) return []
    const label = called === '' ? nameOf(field) : called
    const key = `${at} ${name}`
    if (name === collection.answers?.lines) return answerEntries(schema, collection, record, key, label)
    if (Array.isArray(value)) {
      const open = leftForLater(value)
      return value.flatMap((item, i) =>
        open.has(i) ? [] : [{ key: `${key} ${i}`, ...answered(item, label, questions) }],
      )
    }
    const text = textOf(schema, field, value)
    return text === '' ? [] : [{ key, label, text }]
  })
}

function answerEntries(schema: Schema, collection: Collection, { values }: Rec, key: string, label: string): Entry[] {
  const questions = questionsIn(collection, values)
  const answers = questions.flatMap(({ field, label }) => {
    const typed = typedAnswer(field, values)
    if (typed === '') return []
    const text = field.list === null ? typed : textOf(schema, field, typed)
    return [{ key: `${key} ${field.name}`, label, text, choice: field.list !== null }]
  })
  const labels = questions.map((question) => question.label)
  const unread = unreadLines(collection, values).map((line, i) => ({
    key: `${key} ${i}`,
    ...answered(line, label, labels),
  }))
  return [...answers, ...unread]
}

function answered(item: string, label: string, questions: string[]): Omit<Entry, 'key'> {
  const known = questions.find((question) => item.startsWith(`${question}: `))
  if (known !== undefined) return { label: known, text: item.slice(known.length + 2) }
  const [question = '', ...answer] = item.split(': ')
  return answer.length === 0 ? { label, text: item } : { label: question, text: answer.join(': ') }
}

/** Days without the hour, dd/mm/yyyy; a code of a fixed list by its Vietnamese words, as its menu there has them. */
function textOf(schema: Schema, field: Field, value: Exclude<Value, null>): string {
  const text = String(value).trim()
  if (field.type === 'date') return showDate(text)
  if (field.type === 'datetime') return showDateTime(text).slice(0, 10)
  const list = listOf(schema, field)
  if (list === null) return text
  if (list.open) return text === unlisted ? '' : text
  return list.items.find(({ code }) => code === text)?.label.vi ?? text
}

/** Which is copied next: the first after the last one that hasn't been, or else any before it. */
export function nextOf(entries: Entry[], copied: ReadonlySet<string>, last: string | undefined): Entry | undefined {
  const from = entries.findIndex(({ key }) => key === last) + 1
  return [...entries.slice(from), ...entries.slice(0, from)].find(
    ({ key, choice }) => choice !== true && !copied.has(key),
  )
}
