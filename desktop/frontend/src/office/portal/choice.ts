// Which differences of a list an officer takes over. A row belongs to one dossier, and a dossier to one row.
import type { ListChange, ListLine } from '../../base/api/types'
import type { PortalImport } from './calls'
import { officialField } from './entry'

export const keyOf = (line: ListLine, { field }: ListChange) => `${line.row} ${line.id} ${field}`

export const proposed = (lines: ListLine[]): Set<string> =>
  new Set(lines.flatMap((line) => line.changes.filter(({ take }) => take).map((change) => keyOf(line, change))))

/** Stands for the answer that a row is none of the dossiers that it resembles. */
export const separateKey = (row: number) => `${row} separate`

const codeKey = (line: ListLine) => `${line.row} ${line.id} ${officialField}`

/** A line that only may mean a dossier says nothing of it until its code is taken. */
export function isOpen(line: ListLine, chosen: ReadonlySet<string>, change: ListChange): boolean {
  return line.by === 'code' || change.field === officialField || chosen.has(codeKey(line))
}

export function toggle(
  lines: ListLine[],
  chosen: ReadonlySet<string>,
  line: ListLine,
  change: ListChange,
): Set<string> {
  const next = new Set(chosen)
  const key = keyOf(line, change)
  if (!next.delete(key)) next.add(key)
  if (change.field !== officialField) return next
  if (next.has(key)) {
    next.delete(separateKey(line.row))
    for (const one of line.changes) if (line.safe.includes(one.field)) next.add(keyOf(line, one))
  }
  const rivals = next.has(key)
    ? lines.filter((other) => other !== line && (other.row === line.row || other.id === line.id) && other.by !== 'code')
    : [line]
  for (const rival of rivals) for (const one of rival.changes) next.delete(keyOf(rival, one))
  return next
}

export function toggleSeparate(lines: ListLine[], chosen: ReadonlySet<string>, row: number): Set<string> {
  const next = new Set(chosen)
  if (!next.delete(separateKey(row))) next.add(separateKey(row))
  for (const line of lines) if (line.row === row) next.delete(codeKey(line))
  return next
}

/** Returns the officer's answers as the node takes them, and counts what they lead to. */
export function decided({ list, doubtful, further }: PortalImport, chosen: ReadonlySet<string>) {
  const choices = list.lines.map((line) => {
    const taken = line.changes.filter((change) => chosen.has(keyOf(line, change)) && isOpen(line, chosen, change))
    return { row: line.row, id: line.id, version: line.version, fields: taken.map(({ field }) => field) }
  })
  const changed = choices.filter(({ fields }) => fields.length > 0).map(({ row }) => row)
  const asked = [...new Set(list.lines.filter(({ by }) => by !== 'code').map(({ row }) => row))]
  const separate = [...asked, ...doubtful.map(({ row }) => row)].filter((row) => chosen.has(separateKey(row)))
  return {
    choices,
    separate,
    added: list.absent + separate.length,
    updated: changed.length + further,
    unanswered: asked.filter((row) => !separate.includes(row) && !changed.includes(row)).length,
  }
}
