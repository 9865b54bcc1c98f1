import type { Collection, Label, Schema } from '../../base/api/types'
import { findField, listOf } from '../../base/schema/fields'

/** Every status that a register's rows can show: the stored ones, and those that the node derives. */
export function statusesOf(schema: Schema, collection: Collection): { code: string; label: Label }[] {
  const field = findField(collection, collection.status ?? '')
  const all = [...((field && listOf(schema, field)?.items) ?? []), ...(collection.derived_statuses ?? [])]
  return [...new Map(all.map((status) => [status.code, status])).values()]
}
