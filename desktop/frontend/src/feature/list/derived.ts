// Households and residents have values that the node works out from other registers. A list shows them as fields.
import type { Collection, Page, Rec } from '../../base/api/types'
import { activeFields, type ListState } from '../../base/schema/search'

export const povertyField = 'RaSoat'

/** Returns the register with its derived fields. Those that it is filtered by become columns too. */
export function withDerivedFields(collection: Collection, state: ListState, tally: Page['tally']): Collection {
  const { fields, derived_fields: derived, derived_columns: usual = [] } = collection
  if (derived === undefined) return collection
  const round = tally?.round && { vi: `Rà soát ${tally.round}`, en: `Review of ${tally.round}` }
  const filtered = activeFields(state).filter((name) => derived.some((field) => field.name === name))
  return {
    ...collection,
    fields: [...fields, ...derived.map((one) => (one.name === povertyField && round ? { ...one, label: round } : one))],
    // The relation to the head gives way, so that no name is cut on a small screen.
    columns: [...new Set([...usual.filter((name) => name !== 'QuanHe'), ...filtered])],
  }
}

export function withDerivedValues(record: Rec, unknown: string): Rec {
  if (record.derived === undefined) return record
  const derived = Object.entries(record.derived).map(([name, value]) => [name, value ?? unknown])
  return { ...record, values: { ...record.values, ...(Object.fromEntries(derived) as Rec['values']) } }
}
