// Which differences of a list an officer takes over. A row belongs to one dossier, and a dossier to one row.
import type { ListChange, ListLine, Values } from '../../base/api/types'
import { officialField } from './entry'

export const keyOf = (line: ListLine, { field }: ListChange) => `${line.row} ${line.id} ${field}`

export const proposed = (lines: ListLine[]): Set<string> =>
  new Set(lines.flatMap((line) => line.changes.filter(({ take }) => take).map((change) => keyOf(line, change))))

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
  const rivals = next.has(key)
    ? lines.filter((other) => other !== line && (other.row === line.row || other.id === line.id) && other.by !== 'code')
    : [line]
  for (const rival of rivals) for (const one of rival.changes) next.delete(keyOf(rival, one))
  return next
}

/** What is to be saved, a dossier each. */
export function toTake(lines: ListLine[], chosen: ReadonlySet<string>) {
  return lines.flatMap((line) => {
    const taken = line.changes.filter((change) => chosen.has(keyOf(line, change)) && isOpen(line, chosen, change))
    const values: Values = Object.fromEntries(taken.map(({ field, theirs }) => [field, theirs]))
    return taken.length === 0 ? [] : [{ collection: line.collection, id: line.id, version: line.version, values }]
  })
}
