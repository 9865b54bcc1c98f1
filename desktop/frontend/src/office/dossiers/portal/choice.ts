// What an officer decides about a list's rows. A row belongs to one dossier, and a dossier to one row.
import type { ListLine } from '../../../base/api/types'
import type { PortalImport } from './calls'

export type Decisions = {
  /** The fields that she takes, for each line that she has looked at and confirmed. */
  lines: { line: ListLine; fields: string[] }[]
  /** The rows that are none of the dossiers that they resemble. */
  separate: number[]
  /** Codes by a procedure's written name. An empty one says that the catalogue has no such procedure. */
  meanings: Record<string, string>
}

export const undecided: Decisions = { lines: [], separate: [], meanings: {} }

export const isCertain = ({ by, doubt }: ListLine) => by === 'code' && doubt === ''

/** A decision lapses when the list is read anew and the line says something else. */
const isSame = (a: ListLine, b: ListLine) =>
  a.row === b.row && a.id === b.id && JSON.stringify(a.changes) === JSON.stringify(b.changes)

const decisionOn = (line: ListLine, { lines }: Decisions) => lines.find((one) => isSame(one.line, line))

export const isConfirmed = (line: ListLine, decisions: Decisions) =>
  isCertain(line) || decisionOn(line, decisions) !== undefined

/** Returns the fields that are taken of a line if it is confirmed. */
export const takenOf = (line: ListLine, decisions: Decisions) =>
  decisionOn(line, decisions)?.fields ??
  (isCertain(line) ? line.changes.filter(({ take }) => take).map(({ field }) => field) : line.safe)

/** Takes back what she has decided about a row. */
export const reopen = (decisions: Decisions, row: number): Decisions => ({
  ...decisions,
  lines: decisions.lines.filter(({ line }) => line.row !== row),
  separate: decisions.separate.filter((other) => other !== row),
})

export function confirm(decisions: Decisions, line: ListLine, fields: string[]): Decisions {
  const { lines, ...rest } = reopen(decisions, line.row)
  return { ...rest, lines: [...lines.filter((other) => other.line.id !== line.id), { line, fields }] }
}

export function separate(decisions: Decisions, row: number): Decisions {
  const rest = reopen(decisions, row)
  return { ...rest, separate: [...rest.separate, row] }
}

/** Returns her decisions as the node takes them, and what they lead to. */
export function outcomeOf({ list, doubtful, further, memory }: PortalImport, decisions: Decisions) {
  const confirmed = list.lines.filter((line) => isConfirmed(line, decisions))
  const choices = confirmed.map((line) => {
    const { row, id, version } = line
    return { row, id, version, fields: takenOf(line, decisions), same: !isCertain(line) }
  })
  const resembling = [...list.lines.filter(({ by }) => by !== 'code'), ...doubtful]
  const added = decisions.separate.flatMap((row) => resembling.find((one) => one.row === row) ?? [])
  const isOpen = ({ row }: { row: number }) =>
    !added.some((one) => one.row === row) && !confirmed.some((line) => line.row === row)
  return {
    choices,
    confirmed,
    separate: added,
    openLines: list.lines.filter(isOpen).filter((line, i, all) => all.findIndex(({ row }) => row === line.row) === i),
    openDoubtful: doubtful.filter(isOpen),
    added: list.absent + added.length,
    updated: choices.filter(({ fields }) => fields.length > 0).length + further + memory.credited_rows,
  }
}

export type Outcome = ReturnType<typeof outcomeOf>
