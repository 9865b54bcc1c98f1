// One reception as it is being typed. It is kept on this machine while it is typed, and becomes a record when it is saved.
import type { Collection, DueAnswer, Procedure, Value, Values } from '../api/types'
import { completeDate, parseDate, readMoment } from '../format/time'
import { findField } from '../schema/fields'
import { nobody, type PersonDraft } from './person'

export type Draft = {
  /** What was typed to find the procedure; it says nothing until one is chosen. */
  asked: string
  /** Of the list; empty where somebody has written down what isn't in it. */
  code: string
  what: string
  person: PersonDraft
  /** Which case of the procedure, and which of its papers aren't there. */
  variant: number
  missing: string[]
  said: Record<string, string>
  /** Which of the terms holds: null for the usual one. */
  term: number | null
  /** As typed; empty: now, and as computed. */
  received: string
  due: string
  /** The idempotency key. It is kept with the draft, so a draft that comes back after it was saved makes no dossier. */
  key: string
  /** When it was first sent as it stands; null after any typing. A repeat must carry the same hour of receipt. */
  sentMs: number | null
}

export const emptyDraft: Draft = {
  asked: '',
  code: '',
  what: '',
  person: nobody,
  variant: 0,
  missing: [],
  said: {},
  term: null,
  received: '',
  due: '',
  key: '',
  sentMs: null,
}

/** Whether anything was typed that would be missed. */
export function isTyped(draft: Draft): boolean {
  return draft.asked !== '' || Object.values(draft.person).some((part) => part !== '')
}

export function momentOf(typed: string, nowMs: number): number | null {
  const iso = readMoment(typed, 'moment', nowMs)
  return iso === null ? null : Date.parse(iso)
}

/** As momentOf, but a day without an hour means the end of that day. */
export function deadlineOf(typed: string, nowMs: number): number | null {
  return momentOf(completeDate(typed, 'deadline', nowMs), nowMs)
}

const utc = (ms: number) => new Date(ms).toISOString().replace('.000Z', 'Z')

/** A long note of the portal's is help, never a tick. */
const longestTick = 90

export const isTicked = ({ name }: { name: string }) => name.length <= longestTick

/** The papers of a case that an officer ticks. */
export function papersOf(procedure: Procedure | undefined, variant: number): string[] {
  return (procedure?.cases[variant]?.papers ?? []).filter(isTicked).map(({ name }) => name)
}

/** Of these, what the office keeps: others are shown and taken back. */
export function papersToKeep(procedure: Procedure, variant: number): string[] {
  const shown = (procedure.cases[variant]?.papers ?? []).filter(({ kind }) => kind === 'show').map(({ name }) => name)
  return papersOf(procedure, variant).filter((name) => !shown.includes(name))
}

/** Stands in a dossier for what a procedure has to know and nobody has asked yet. */
const later = ': để sau'

/** The names of a procedure's questions that need an answer and have none. */
export function openQuestions(procedure: Procedure | undefined, said: Draft['said']): string[] {
  return (procedure?.asks ?? [])
    .filter(({ name, required }) => required && (said[name] ?? '').trim() === '')
    .map(({ name }) => name)
}

/** Which of a dossier's answers are still open: what was asked, by its place in the list. */
export function leftForLater(answers: Value | undefined): Map<number, string> {
  const lines = Array.isArray(answers) ? answers : []
  return new Map(
    lines.flatMap((line, at) => (line.endsWith(later) ? [[at, line.slice(0, -later.length)] as const] : [])),
  )
}

/** The fields of a dossier that a reception fills in besides those that say whom it is for and until when. */
export const fields = {
  code: 'MaTTHC',
  what: 'TenTTHC',
  received: 'NgayTiepNhan',
  due: 'NgayHenTra',
  papers: 'GiayToDaNhan',
  missing: 'GiayToConThieu',
  said: 'NoiDungKhai',
} as const

/** Whether the pack has what the page of a reception fills in. */
export function receives(collection: Collection): boolean {
  return collection.person !== null && Object.values(fields).every((name) => findField(collection, name) !== undefined)
}

/** Stands for the code of what isn't in the list: its name says what it is. */
export const unlisted = 'KHAC'

/** In person, by a citizen, accepted: what nearly every reception at the counter is. */
const usual: Values = { KenhThucHien: '1', LoaiDoiTuong: '0', TrangThaiHoSo: '2' }

/** The record that the draft becomes. A date that an officer has typed comes before the computed one. */
export function toValues(
  { person: named }: Collection,
  draft: Draft,
  procedure: Procedure | undefined,
  due: DueAnswer | undefined,
  nowMs: number,
): Values {
  const own = deadlineOf(draft.due, nowMs)
  const papers = papersOf(procedure, draft.variant)
  const shown = (procedure?.cases[draft.variant]?.papers ?? [])
    .filter(({ kind }) => kind === 'show')
    .map(({ name }) => name)
  const open = openQuestions(procedure, draft.said)
  const said = (procedure?.asks ?? []).flatMap(({ name, label }) => {
    const answer = (draft.said[name] ?? '').trim()
    if (answer !== '') return [`${label}: ${answer}`]
    return open.includes(name) ? [label + later] : []
  })
  const values: [string | undefined, Value | undefined][] = [
    ...Object.entries(own === null ? ((due?.values ?? {}) as Values) : {}),
    [fields.code, draft.code === '' && draft.what !== '' ? unlisted : draft.code],
    [fields.what, draft.what],
    [named?.name, draft.person.name.trim()],
    [named?.number, draft.person.number.trim()],
    [named?.phone, draft.person.phone.trim()],
    [named?.address, draft.person.address.trim()],
    [named?.born, parseDate(draft.person.born)],
    [fields.received, utc(momentOf(draft.received, nowMs) ?? nowMs)],
    ...(own === null ? [] : [[fields.due, utc(own)] satisfies [string, string]]),
    [fields.papers, papers.filter((name) => !draft.missing.includes(name) && !shown.includes(name))],
    [fields.missing, papers.filter((name) => draft.missing.includes(name))],
    [fields.said, said],
  ]
  const filled: Values = { ...usual }
  for (const [name, value] of values) {
    const empty = value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0)
    if (name !== undefined && name !== '' && !empty) filled[name] = value
  }
  return filled
}
