// A province sends the centre each record as one text, with a line "label: value" for each field. The centre's list
// gives those fields columns of their own.
import type { Collection, Field, Rec } from '../../base/api/types'
import { findField, textIn } from '../../base/schema/fields'
import { sentRecords } from '../network/level'

const content = 'NoiDung'

/** The record's own page has all of its fields. */
const mostColumns = 4

function fieldsIn({ values }: Rec): [label: string, value: string][] {
  const text = values[content]
  if (typeof text !== 'string') return []
  return [...text.matchAll(/^([^:\n]+): (.*)$/gm)].map(([, label = '', value = '']) => [label, value])
}

/** Returns the fields that a record's text consists of, or none if the text holds anything else. */
export function sentFacts(record: Rec, { name }: Field): [label: string, value: string][] {
  if (record.collection !== sentRecords || name !== content) return []
  const fields = fieldsIn(record)
  return fields.length === textIn(record.values, content).trim().split('\n').length ? fields : []
}

/** Returns the register and its records as the list shows them. Rows of several registers keep their one text. */
export function withSentFields(collection: Collection, records: Rec[]): { collection: Collection; records: Rec[] } {
  const text = findField(collection, content)
  const isOneRegister = new Set(records.map(({ values }) => values.Loai)).size === 1
  if (collection.id !== sentRecords || text === undefined || !isOneRegister) return { collection, records }
  const sent = records.map(fieldsIn)
  // An empty field has no line, so the fullest record gives the order.
  const fullest = sent.reduce((most, fields) => (fields.length > most.length ? fields : most))
  const added = fullest
    .slice(0, mostColumns)
    .map(([label]): Field => ({ ...text, name: `_${label}`, label: { vi: label, en: label }, type: 'text' }))
  if (added.length === 0) return { collection, records }
  const columns = collection.columns.flatMap((name) =>
    name === content ? added.map((field) => field.name) : name === 'Loai' ? [] : [name],
  )
  const shownValues = (fields: [string, string][] = []) =>
    Object.fromEntries(
      fields.map(([label, value]) => [`_${label}`, value.replace(/^(\d\d\/\d\d\/\d{4}) \d\d:\d\d$/, '$1')]),
    )
  return {
    collection: { ...collection, columns, fields: [...collection.fields, ...added] },
    records: records.map((record, i) => ({ ...record, values: { ...record.values, ...shownValues(sent[i]) } })),
  }
}
