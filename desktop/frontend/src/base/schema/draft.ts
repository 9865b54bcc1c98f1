// A form's state: what was typed per field, against the record that it was opened on.
import type { Collection, Rec, Schema, Values } from '../api/types'
import { completeDate, hourIn } from '../format/time'
import { dateKind, findField, fromTyped, listOf, toTyped, type Complaint } from './fields'

/** Field name to typed text. It is never put into browser storage. */
export type Draft = Record<string, string>

type DraftReading = { values: Values; complaints: Record<string, Complaint> }

export function openDraft(collection: Collection, record: Rec | null): Draft {
  return Object.fromEntries(collection.fields.map((field) => [field.name, toTyped(field, record?.values[field.name])]))
}

/** Values as a person would have typed them; those of fields that the pack doesn't know are left out. */
export function typeIn(collection: Collection, values: Values): Draft {
  const known = collection.fields.filter((field) => values[field.name] !== undefined)
  return Object.fromEntries(known.map((field) => [field.name, toTyped(field, values[field.name])]))
}

/** The draft with one field changed. A text that holds a code's label follows the code, unless it was edited. */
export function typeField(schema: Schema, collection: Collection, draft: Draft, name: string, typed: string): Draft {
  const field = findField(collection, name)
  const items = (field && listOf(schema, field)?.items) ?? []
  // Records are in Vietnamese, whatever language the page is in.
  const labelOf = (code: string | undefined) => items.find((item) => item.code === code)?.label.vi ?? ''
  const followers = collection.fields.filter(
    ({ name: other, label_of }) => label_of === name && ['', labelOf(draft[name])].includes(draft[other] ?? ''),
  )
  // A meeting's day keeps no hour, so one that is typed there goes to the field beside it.
  const hour = collection.id === 'meetings' && name === 'Ngay' && findField(collection, 'Gio') ? hourIn(typed) : null
  return {
    ...draft,
    [name]: typed,
    ...(hour === null ? {} : { Gio: hour }),
    ...Object.fromEntries(followers.map((follower) => [follower.name, labelOf(typed)])),
  }
}

/** The draft with short dates in full, as the fields show them once they are left. */
export function completeDraft(collection: Collection, draft: Draft, nowMs: number): Draft {
  const dates = collection.fields.filter(({ type }) => type === 'date' || type === 'datetime')
  return {
    ...draft,
    ...Object.fromEntries(
      dates.map((field) => [field.name, completeDate(draft[field.name] ?? '', dateKind(field), nowMs)]),
    ),
  }
}

/** Names of fields whose text is not what the form was opened with. */
export function changedFields(opened: Draft, draft: Draft): string[] {
  return Object.keys(draft).filter((name) => draft[name] !== opened[name])
}

/** Reads a new record's form. Missing values are left out; a code among them is then given by the node. */
export function readNew(schema: Schema, collection: Collection, draft: Draft): DraftReading {
  const names = collection.fields.map((field) => field.name)
  const { values, complaints } = readFields(schema, collection, draft, names)
  const filled = Object.entries(values).filter(([, value]) => value !== null)
  return { values: Object.fromEntries(filled), complaints }
}

/** Reads an edit. Only changed fields and those in `again` are sent, so that nothing unseen is overwritten. */
export function readChanges(
  schema: Schema,
  collection: Collection,
  opened: Draft,
  draft: Draft,
  again: string[] = [],
): DraftReading {
  return readFields(schema, collection, draft, [...changedFields(opened, draft), ...again])
}

function readFields(schema: Schema, collection: Collection, draft: Draft, names: string[]): DraftReading {
  const reading: DraftReading = { values: {}, complaints: {} }
  for (const field of collection.fields) {
    if (!names.includes(field.name)) continue
    const { value, complaint } = fromTyped(field, listOf(schema, field), draft[field.name] ?? '')
    if (complaint === undefined) reading.values[field.name] = value
    else reading.complaints[field.name] = complaint
  }
  return reading
}
