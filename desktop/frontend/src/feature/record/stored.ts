// How the records that the program writes for itself are shown to people.
import type { Field, Rec, Schema, Values } from '../../base/api/types'
import { textIn } from '../../base/schema/fields'
import { isPacked } from '../fields/FieldValue'

const rules = { register: 'province_rules', kind: 'Loai', content: 'NoiDung', editions: ['DaApDung', 'DaXem'] }

/** Returns the settings that a field of a province's rule holds as JSON, with the fields of their own register. */
export function ruledValues(schema: Schema, { collection, values }: Rec, { name }: Field) {
  if (collection !== rules.register || name !== rules.content) return undefined
  const kind = schema.collections.find(({ id }) => id === textIn(values, rules.kind).split('/')[0])
  try {
    const ruled = JSON.parse(textIn(values, name)) as Values
    const fields = kind?.fields.filter((field) => field.type !== 'multiline' && (ruled[field.name] ?? '') !== '')
    return kind && fields && { collection: kind.id, fields, values: ruled }
  } catch {
    return undefined // The field then shows its text as it is.
  }
}

/** Reports whether a field holds only what the program reads. A record's history still lists it. */
export function isForProgram(schema: Schema, record: Rec, field: Field): boolean {
  if (record.collection === rules.register && rules.editions.includes(field.name)) return true
  if (record.collection === 'damages' && field.name === 'Dot') return true // The relief sheets name the disaster.
  return isPacked(schema, field, record.values[field.name]) && ruledValues(schema, record, field) === undefined
}
