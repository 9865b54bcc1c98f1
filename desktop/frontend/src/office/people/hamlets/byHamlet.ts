// Splits a list of people by today's hamlets.
import type { Schema } from '../../../base/api/types'

export type Hamlet<Row> = {
  /** Empty for the people whose hamlet isn't recorded. */
  code: string
  name: string
  rows: Row[]
}

/**
 * Returns the hamlets that have rows, in alphabetical order, and last the rows without a hamlet. The rows of a merged
 * hamlet stand under its successor. Rows keep their order.
 */
export function byHamlet<Row extends { hamlet: string }>(schema: Schema, rows: readonly Row[]): Hamlet<Row>[] {
  const items = new Map(schema.code_lists['Thon']?.items.map((item) => [item.code, item]))
  const hamlets = new Map<string, Hamlet<Row>>()
  for (const row of rows) {
    const code = items.get(row.hamlet)?.successor ?? row.hamlet
    const hamlet = hamlets.get(code) ?? { code, name: items.get(code)?.label.vi ?? code, rows: [] }
    hamlet.rows.push(row)
    hamlets.set(code, hamlet)
  }
  return [...hamlets.values()].sort(
    (a, b) => Number(a.code === '') - Number(b.code === '') || a.name.localeCompare(b.name, 'vi', { numeric: true }),
  )
}
