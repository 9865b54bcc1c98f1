// What a record shows in a field. Only its holder may differ from what is stored: a list may name her, for example.
import type { Field, Rec, Schema } from '../../base/api/types'
import { listOf } from '../../base/schema/fields'

export function shownValue(schema: Schema, record: Rec, field: Field) {
  const holder = record.task?.holder ?? record.task?.holder_left
  const assigned = schema.collections.find(({ id }) => id === record.collection)?.assigned
  if (holder === undefined || field.name !== assigned) return record.values[field.name]
  return listOf(schema, field)?.items.find(({ label }) => label.vi === holder)?.code ?? holder
}
