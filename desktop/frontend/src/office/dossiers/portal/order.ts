// In which order the official system asks: what the office has set, or what the pack proposes.
import { useSearchPage } from '../../../base/api/queries'
import type { Schema, Values } from '../../../base/api/types'
import { readLine, type Line } from './entry'

/** The register in the settings that keeps it, in one record. */
export const orderRegister = 'portal_form'

export type Order = { system: string; lines: Line[] }

const orderOf = ({ HeThong: system, ThuTu: lines }: Values): Order => ({
  system: typeof system === 'string' ? system : '',
  lines: Array.isArray(lines) ? lines.map(readLine) : [],
})

/** Undefined while it is read. `proposed` is the pack's. */
export function useOrder(schema: Schema): {
  order: Order | undefined
  proposed: Order
  source: string | null
  error: unknown
} {
  const register = schema.collections.find(({ id }) => id === orderRegister)
  const page = useSearchPage(orderRegister, { limit: 1 }, register !== undefined)
  const proposed = orderOf((register?.defaults?.[0] ?? {}) as Values)
  const own = page.data?.items[0]
  const known = register === undefined || page.data !== undefined
  return {
    order: known ? (own === undefined ? proposed : orderOf(own.values)) : undefined,
    proposed,
    source: register?.source ?? null,
    error: page.error,
  }
}
