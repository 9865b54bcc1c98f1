// Which of a record's fields its form shows. Rare empty ones wait behind one link, and a change or an error never does.
import { useState } from 'react'
import type { Collection, CollectionProps, Field, Rec } from '../../base/api/types'
import { openDraft } from '../../base/schema/draft'
import { findField, isEmpty, layout, worthAsking } from '../../base/schema/fields'
import { fields as known, receives } from '../../office/dossiers/reception/state'
import { originField } from './OriginInput'
import type { FormState } from './useRecordForm'

/** A section of a record's page or form. */
export type Section = {
  label: Collection['label'] | null
  fields: Field[]
  /** Fields that aren't rare here, although the pack doesn't ask for them. */
  usual?: string[]
}

/** A section that isn't `open` shows only those of its fields that are changed or wrong. */
export type FormSection = Section & { open: boolean }

/** Reports whether a form has an input for the field. The procedure's name stands in the one in which it is chosen. */
export function isEditable(collection: Collection, record: Rec | null, { name, retired }: Field): boolean {
  return (
    findField(collection, name) !== undefined &&
    (retired !== true || !isEmpty(record?.values[name])) &&
    name !== collection.first_due &&
    !(record === null && collection.id === 'damages' && name === 'Dot') && // The relief sheets name the disaster.
    (record === null || name !== collection.status) &&
    !(receives(collection) && name === known.what)
  )
}

type Source = CollectionProps & {
  record: Rec | null
  form: FormState
  /** Fields that are shown even if they are rare and empty. */
  named: string[]
  sections?: FormSection[] | undefined
}

export function useShownFields({ schema, collection, record, form, named, sections }: Source) {
  const [whole, setWhole] = useState(false)
  // A field stays once it is shown, so that it doesn't vanish under her hands when she empties it.
  const [touched, setTouched] = useState<string[]>([])
  const news = touchedFields(collection, record, form).filter((name) => !touched.includes(name))
  if (news.length > 0) setTouched([...touched, ...news])

  const asked = collection.asks && worthAsking(schema, collection, collection.asks)
  const editable = (field: Field) => isEditable(collection, record, field) || (field.retired && isNeeded(field))
  const isNeeded = ({ name }: Field) => touched.includes(name) || named.includes(name)
  const isUsual = ({ name, required }: Field) =>
    asked === undefined ||
    required ||
    sections?.some(({ usual }) => usual?.includes(name)) === true ||
    (record === null
      ? asked.includes(name)
      : !isEmpty(record.values[name]) ||
        record.flags.some((flag) => flag.fields.includes(name)) ||
        (asked.includes(name) && name !== collection.answers?.lines)) // Answers have a section of their own.

  const all = (sections ?? (record === null ? askedFirst(collection, asked, named) : wholly(layout(collection)))).map(
    (section) => ({ ...section, fields: section.fields.filter(editable) }),
  )
  const openFields = all.flatMap(({ open, fields }) => (open ? fields : []))
  const showsAll = whole || !openFields.some(isUsual)
  const rare = showsAll ? [] : openFields.filter((field) => !isUsual(field) && !isNeeded(field))
  const shown = all.map(({ label, fields, open }) => ({
    label,
    fields: fields.filter((field) => (open ? !rare.includes(field) : isNeeded(field))),
  }))
  const origin = record === null && sections === undefined ? originField(collection) : undefined
  if (origin !== undefined) {
    for (const section of shown) section.fields = section.fields.filter((field) => field !== origin)
    shown[0] ??= { label: null, fields: [] }
    shown[0].fields.unshift(origin)
  }
  return { sections: shown, rare, showRare: () => setWhole(true) }
}

const wholly = (sections: Section[]): FormSection[] => sections.map((section) => ({ ...section, open: true }))

/** A new record's form begins with what the pack asks for, what is required and what is filled from the start. */
function askedFirst(collection: Collection, asked: string[] | undefined, named: string[]): FormSection[] {
  if (asked === undefined) return wholly(layout(collection))
  const needed = collection.fields.filter(({ name, required }) => required || named.includes(name))
  const first = [...new Set([...asked.flatMap((name) => findField(collection, name) ?? []), ...needed])]
  const rest = layout(collection).map(({ label, fields }) => ({
    label,
    fields: fields.filter((field) => !first.includes(field)),
  }))
  return wholly([{ label: null, fields: first }, ...rest])
}

/** The names of the fields that are changed or wrong. Answers are typed where the dossier's statements stand. */
function touchedFields(collection: Collection, record: Rec | null, form: FormState): string[] {
  const stored = openDraft(collection, record)
  const touched = collection.fields.filter(({ name }) => name in form.errors || form.typed(name) !== stored[name])
  const asksAnew = receives(collection) && touched.some(({ name, answer }) => answer === true || name === known.code)
  const renamed = receives(collection) && touched.some(({ name }) => name === known.what)
  return [...touched.map(({ name }) => name), ...(asksAnew ? [known.said] : []), ...(renamed ? [known.code] : [])]
}
