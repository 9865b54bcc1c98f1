// A dossier's answers in the form of the whole record. Choosing another procedure there changes the questions.
import type { Collection, Field, Schema } from '../../base/api/types'
import { FieldInput } from '../../feature/fields/FieldInput'
import type { FormState } from '../../feature/record/useRecordForm'
import { findField, listOf } from '../../base/schema/fields'
import { procedureField, questionsOf } from './answers'
import css from './reception.module.css'

type Props = { schema: Schema; collection: Collection; form: FormState }

export function AnswerFields({ schema, collection, form }: Props) {
  const fields = questionsOf(collection, form.typed(procedureField)).flatMap(({ field, label }): Field[] => {
    const year = findField(collection, field.year ?? '')
    return [{ ...field, label: { ...field.label, vi: label } }, ...(year === undefined ? [] : [year])]
  })
  return (
    <div className={css.grid}>
      {fields.map((field) => (
        <FieldInput
          key={field.name}
          collection={collection}
          field={field}
          list={listOf(schema, field)}
          typed={form.typed(field.name)}
          onType={form.type}
          error={form.errors[field.name]}
        />
      ))}
    </div>
  )
}
