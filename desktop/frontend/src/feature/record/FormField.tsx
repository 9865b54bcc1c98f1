import type { Collection, Field, Schema } from '../../base/api/types'
import { listOf } from '../../base/schema/fields'
import { FieldInput } from '../fields/FieldInput'
import type { FormState } from './useRecordForm'

type Props = {
  schema: Schema
  collection: Collection
  field: Field
  form: FormState
}

/** A field's input, with its typed text and its error from a record's form. */
export function FormField({ schema, form, ...of }: Props) {
  const { name } = of.field
  const list = listOf(schema, of.field)
  return <FieldInput {...of} list={list} typed={form.typed(name)} onType={form.type} error={form.errors[name]} />
}
