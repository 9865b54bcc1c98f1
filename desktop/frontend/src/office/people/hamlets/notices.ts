// Whom the office wants to see, and what the head of her hamlet is told: her name, her year of birth, and whether a
// result is ready. Nothing here may name a procedure or a paper.
import type { Calendar, Rec, Values } from '../../../base/api/types'
import { fields, momentOf, statuses, textOf } from '../../dossiers/dossier/dossier'
import { dayMs, officeDay, showDate } from '../../../base/format/time'
import { declinedField } from '../../dossiers/reception/state'
import { isConflicted } from '../../../base/schema/fields'

/** Codes of the list LoiNhan: her result is ready, or the office needs something from her. */
export type Message = 'ket-qua' | 'moi-den'

export const messageByStatus: Record<string, Message> = {
  [statuses.finished]: 'ket-qua',
  [statuses.awaitsPapers]: 'moi-den',
  [statuses.awaitsPayment]: 'moi-den',
}

/** One message for one person. It may stand for several of her dossiers. */
export type Notice = {
  hamlet: string
  name: string
  born: string
  message: Message
  /** Only a notice that is `waiting` or `told` may go on a sheet. */
  state: 'waiting' | 'told' | 'declined' | 'conflict'
  toldMs: number | null
  dossiers: [Rec, ...Rec[]]
}

/** When she was told what applies now. Having been told of an earlier step doesn't count. */
export function toldAt(dossier: Rec): number | null {
  const status = textOf(dossier, fields.status)
  const told = momentOf(dossier, fields.toldAt)
  if (told === null || textOf(dossier, fields.told) !== messageByStatus[status]) return null
  const steps = status === statuses.finished ? [fields.finished] : [fields.papersAsked, fields.papersComplete]
  return steps.every((step) => told >= (momentOf(dossier, step) ?? 0)) ? told : null
}

export function yearOfBirth(record: Rec): string {
  return textOf(record, 'NgaySinh').slice(0, 4) || String(record.values['NamSinh'] ?? '')
}

function stateOf(dossier: Rec): Notice['state'] {
  if (dossier.values[declinedField] === true) return 'declined'
  if ([fields.status, 'ChuHoSo'].some((field) => isConflicted(dossier, field))) return 'conflict'
  return toldAt(dossier) === null ? 'waiting' : 'told'
}

/** Dossiers are put together only by identity number, because many in a hamlet share a name and a year. */
export function noticesOf(dossiers: readonly Rec[]): Notice[] {
  const notices = new Map<string, Notice>()
  for (const dossier of dossiers) {
    const message = messageByStatus[textOf(dossier, fields.status)]
    const name = textOf(dossier, 'ChuHoSo')
    if (message === undefined || name === '') continue // an erased dossier has no name
    const [hamlet, state] = [textOf(dossier, 'Thon'), stateOf(dossier)]
    const number = textOf(dossier, 'MaDoiTuong').replace(/^(\d)\1{8,}$|^[^1-9]*$/, '') // a filler is no number
    const key = JSON.stringify([number || dossier.id, name, hamlet, message, state])
    const born = yearOfBirth(dossier)
    const known = notices.get(key)
    if (known !== undefined) known.dossiers.push(dossier)
    else notices.set(key, { hamlet, name, born, message, state, toldMs: toldAt(dossier), dossiers: [dossier] })
  }
  return [...notices.values()].sort((a, b) => a.message.localeCompare(b.message) || a.name.localeCompare(b.name, 'vi'))
}

export const toldValues = ({ message }: Notice, nowMs: number): Values => ({
  [fields.told]: message,
  [fields.toldAt]: new Date(nowMs).toISOString(),
})

export const sentences: Record<Message, string> = {
  'ket-qua': 'Đã có kết quả, mời đến nhận',
  'moi-den': 'Mời đến để làm tiếp hồ sơ',
}

/** Whether the office works on a day such as 2026-11-23. */
export function isOpenOn(day: string, { days, weeks }: Calendar): boolean {
  const weekday = new Date(day).getUTCDay() || 7
  const hours = weeks.findLast(({ since }) => since <= day)?.hours ?? []
  return days.find((one) => one.day === day)?.work ?? hours.some(({ weekdays }) => weekdays.includes(weekday))
}

/** A moment of the first day, from `fromMs` on, on which the office is open. */
export function firstOpenDay(fromMs: number, calendar: Calendar): number {
  const days = Array.from({ length: 21 }, (_, n) => fromMs + n * dayMs)
  return days.find((ms) => isOpenOn(officeDay(ms), calendar)) ?? fromMs
}

/** `day` is written as 2026-11-23. */
export function invitation(day: string, phone: string): string {
  const call = phone === '' ? '' : ` Hỏi thêm xin gọi ${phone}.`
  return `Xin đến Bộ phận Một cửa của xã trong giờ làm việc, chậm nhất ngày ${showDate(day)}.${call}`
}

/** The text to paste into a message for the head of one hamlet. */
export function messageText(office: string, hamlet: string, notices: readonly Notice[], closing: string): string {
  const lines = Object.entries(sentences).flatMap(([message, sentence]) => {
    const people = notices.filter((notice) => notice.message === message)
    const names = people.map(({ name, born }) => (born === '' ? name : `${name} (${born})`))
    return names.length === 0 ? [] : [`${sentence}: ${names.join(', ')}.`]
  })
  return [`${office} nhờ báo giúp bà con ${hamlet}.`, ...lines, closing].join('\n')
}
