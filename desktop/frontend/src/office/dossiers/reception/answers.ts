// A dossier's answers. Each is a field of its own, and the pack says which of them a procedure asks for.
import type { Collection, Field, Rec, Values } from '../../../base/api/types'
import { readDay } from '../../../base/format/time'
import { findField, fromTyped, toTyped } from '../../../base/schema/fields'

export type Question = {
  id: string
  field: Field
  label: string
  required: boolean
  formerly?: string
  stored?: string
}

/** Answers as they are typed, by field. */
export type Said = Record<string, string>

export const procedureField = 'MaTTHC'

/** Ends the line of a required answer that is still open. */
export const later = ': để sau'

/** The portal appends an office's own code to the national one. */
export function questionnaireOf(collection: Collection, code: string) {
  return collection.answers?.procedures[code.split('.').slice(0, 2).join('.')]
}

export function questionsOf(collection: Collection, code: string): Question[] {
  return (questionnaireOf(collection, code)?.questions ?? []).flatMap((question) => {
    const field = findField(collection, question.field)
    return field === undefined ? [] : [{ ...question, field }]
  })
}

/** The questions of a dossier's procedure, and then those of any other answers that it has. */
export function questionsIn(collection: Collection, values: Values): Question[] {
  const asked = questionsOf(collection, String(values[procedureField] ?? ''))
  const years = collection.fields.map(({ year }) => year)
  const others = collection.fields.filter(
    (field) =>
      field.answer === true &&
      !years.includes(field.name) &&
      typedAnswer(field, values) !== '' &&
      !asked.some((question) => question.field === field),
  )
  return [...asked, ...others.map((field) => ({ id: field.name, field, label: field.label.vi, required: false }))]
}

/** A stored answer as it stands in its input. A date of which only the year is known is that year. */
export function typedAnswer(field: Field, values: Values): string {
  return toTyped(field, values[field.name]) || String(values[field.year ?? ''] ?? '')
}

export const isYear = (typed: string) => /^\d{4}$/.test(typed.trim())

/** The values that a typed answer becomes, or null if its field can't hold it. */
export function readAnswer(field: Field, typed: string, nowMs: number): Values | null {
  const noYear = field.year === undefined ? {} : { [field.year]: null }
  if (typed.trim() === '') return { [field.name]: null, ...noYear }
  if (field.year !== undefined && isYear(typed)) return { [field.name]: null, [field.year]: Number(typed) }
  const value = field.type === 'date' ? readDay(typed, nowMs) : fromTyped(field, null, typed.trim()).value
  return value === null || value === undefined ? null : { [field.name]: value, ...noYear }
}

/** The values of all answers that can be read. */
export function answerValues(questions: Question[], said: Said, nowMs: number): Values {
  const entries = questions.flatMap(({ field }) =>
    Object.entries(readAnswer(field, said[field.name] ?? '', nowMs) ?? {}),
  )
  return Object.fromEntries(entries)
}

/** The questions whose answers aren't of their type, such as the day 31/02. */
export function unreadable(questions: Question[], said: Said, nowMs: number): Question[] {
  return questions.filter(({ field }) => readAnswer(field, said[field.name] ?? '', nowMs) === null)
}

export function unanswered(questions: Question[], said: Said): Question[] {
  return questions.filter(({ field, required }) => required && (said[field.name] ?? '').trim() === '')
}

function linesOf(collection: Collection, values: Values): string[] {
  const lines = values[collection.answers?.lines ?? '']
  return Array.isArray(lines) ? lines : []
}

/** Whether a line belongs to a question, under any of its labels. */
function isLineOf({ label, formerly = label, stored = label }: Question, line: string): boolean {
  return [label, formerly, stored].some((name) => line.startsWith(`${name}: `))
}

/** What a dossier says that no answer holds: text that can't be read as its type, or that belongs to no question. */
export function unreadLines(collection: Collection, values: Values): string[] {
  const answered = questionsIn(collection, values).filter(({ field }) => typedAnswer(field, values) !== '')
  return linesOf(collection, values).filter(
    (line) => !line.endsWith(later) && !answered.some((question) => isLineOf(question, line)),
  )
}

/** The required questions of a saved dossier that nobody has answered. The node decides which those are. */
export function openAnswers(collection: Collection, { values, unanswered: open }: Rec): Question[] {
  return questionsIn(collection, values).filter(({ field }) => open?.includes(field.name))
}
