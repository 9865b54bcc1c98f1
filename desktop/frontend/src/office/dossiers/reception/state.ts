// The draft of a reception. It is kept on this machine while it is typed, and becomes a record when it is saved.
import type { Collection, Procedure, Value, Values } from '../../../base/api/types'
import { completeDate, readMoment } from '../../../base/format/time'
import { findField, isEmpty } from '../../../base/schema/fields'
import {
  answerValues,
  later,
  procedureField,
  questionsOf,
  readAnswer,
  unanswered,
  unreadable,
  type Said,
} from './answers'
import { knownAnswers, roleOf, rolesOf } from './applicant'
import { noFee, type FeeDraft } from './payment'
import { nobody, saysNone, type PersonDraft } from './person'
import type { DueAnswer } from './calls'

export type Draft = {
  /** What was typed to find the procedure; it says nothing until one is chosen. */
  asked: string
  /** Of the list; empty where somebody has written down what isn't in it. */
  code: string
  what: string
  person: PersonDraft
  /** The code of the hamlet that was chosen. */
  hamlet: string
  /** She doesn't want to be on the sheet for her hamlet's head. */
  declined: boolean
  /** Which case of the procedure, and which of its papers were ticked. */
  variant: number
  here: string[]
  /** The officer has found that the required papers which aren't ticked needn't be brought. */
  waived: boolean
  said: Said
  /** Who the applicant is among the people that the procedure asks about; null until the officer says so. */
  role: string | null
  fee: FeeDraft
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
  hamlet: '',
  declined: false,
  variant: 0,
  here: [],
  waived: false,
  said: {},
  role: null,
  fee: noFee,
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

/** The required papers that aren't ticked, unless the officer has waived them. */
export function missingPapers(procedure: Procedure | undefined, draft: Draft): string[] {
  const papers = draft.waived ? [] : (procedure?.cases[draft.variant]?.papers ?? []).filter(isTicked)
  return papers.filter(({ name, optional }) => optional !== true && !draft.here.includes(name)).map(({ name }) => name)
}

export function withRequiredPapers(procedure: Procedure, draft: Draft): Partial<Draft> {
  return { here: [...draft.here, ...missingPapers(procedure, { ...draft, waived: false })], waived: false }
}

/** The answers that follow from who the applicant is. */
export function knownIn(collection: Collection, draft: Draft): Said {
  return knownAnswers(roleOf(rolesOf(collection, draft.code), draft), draft.person)
}

/** All answers to the procedure's questions. A draft that an older program kept has them by the questions' ids. */
export function saidIn(collection: Collection, draft: Draft): Said {
  const known = knownIn(collection, draft)
  const answers = questionsOf(collection, draft.code).map(({ id, field: { name } }) => [
    name,
    known[name] ?? draft.said[name] ?? draft.said[id] ?? '',
  ])
  return Object.fromEntries(answers) as Said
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
  code: procedureField,
  what: 'TenTTHC',
  received: 'NgayTiepNhan',
  due: 'NgayHenTra',
  papers: 'GiayToDaNhan',
  missing: 'GiayToConThieu',
  said: 'NoiDungKhai',
} as const

export const declinedField = 'KhongBaoQuaThon'

/** Whether the pack has what the page of a reception fills in. */
export function receives(collection: Collection): boolean {
  return collection.person !== null && Object.values(fields).every((name) => findField(collection, name) !== undefined)
}

/** Stands for the code of what isn't in the list: its name says what it is. */
export const unlisted = 'KHAC'

/** In person, by a citizen, accepted: what nearly every reception at the counter is. */
const usual: Values = { KenhThucHien: '1', LoaiDoiTuong: '0', TrangThaiHoSo: '2' }

/** A dossier that waits for papers from the start. Its clock stands still until they come. */
const awaiting = (since: string): Values => ({
  TrangThaiHoSo: '5',
  NgayYeuCauBoSung: since,
  LyDo: 'Hồ sơ chưa đủ thành phần theo quy định.',
})

/** The record that the draft becomes, without its fee. A typed due date comes before the computed one. */
export function toValues(
  collection: Collection,
  draft: Draft,
  procedure: Procedure | undefined,
  due: DueAnswer | undefined,
  nowMs: number,
): Values {
  const own = deadlineOf(draft.due, nowMs)
  const received = utc(momentOf(draft.received, nowMs) ?? nowMs)
  const toKeep = procedure === undefined ? [] : papersToKeep(procedure, draft.variant)
  const missing = missingPapers(procedure, draft)
  return filled({
    ...usual,
    ...(own === null ? (due?.values as Values | undefined) : { [fields.due]: utc(own) }),
    [fields.code]: draft.code === '' && draft.what !== '' ? unlisted : draft.code,
    [fields.what]: draft.what,
    [fields.received]: received,
    ...applicantValues(collection, draft, nowMs),
    ...saidValues(collection, draft, nowMs),
    [fields.papers]: toKeep.filter((name) => draft.here.includes(name)),
    [fields.missing]: missing,
    ...(missing.length > 0 ? awaiting(received) : {}),
  })
}

function applicantValues(collection: Collection, { person, hamlet, declined }: Draft, nowMs: number): Values {
  const named = collection.person
  if (named === null) return {}
  const born = findField(collection, named.born)
  return {
    [named.name]: person.name.trim(),
    // Stored as a number, "none" would make one person of all who have none.
    [named.number]: saysNone(person.number) ? null : person.number.trim(),
    [named.phone]: saysNone(person.phone) ? null : person.phone.trim(),
    [named.address]: person.address.trim(),
    [collection.hamlet ?? '']: hamlet,
    [declinedField]: declined || null,
    ...(born === undefined ? {} : readAnswer(born, person.born, nowMs)),
  }
}

/** The node writes the lines of the answers. Those of what is open, or can't be read, are given here. */
function saidValues(collection: Collection, draft: Draft, nowMs: number): Values {
  const questions = questionsOf(collection, draft.code)
  const said = saidIn(collection, draft)
  return {
    ...answerValues(questions, said, nowMs),
    [fields.said]: [
      ...unreadable(questions, said, nowMs).map(
        ({ label, stored = label, field }) => `${stored}: ${said[field.name] ?? ''}`,
      ),
      ...unanswered(questions, said).map(({ label, stored = label }) => stored + later),
    ],
  }
}

/** Leaves out what is empty, and what has no field. */
export function filled(values: Values): Values {
  return Object.fromEntries(Object.entries(values).filter(([name, value]) => name !== '' && !isEmpty(value)))
}
