// A dossier's answers in the form of the whole record. Choosing another procedure there changes the questions.
import type { Collection, Field, Schema } from '../../../base/api/types'
import { FormField } from '../../../feature/record/FormField'
import type { FormState } from '../../../feature/record/useRecordForm'
import { findField } from '../../../base/schema/fields'
import { procedureField, questionsOf } from './answers'

type Props = { schema: Schema; collection: Collection; form: FormState }

export function AnswerFields({ schema, collection, form }: Props) {
  const fields = questionsOf(collection, form.typed(procedureField)).flatMap(({ field, label }): Field[] => {
    const year = findField(collection, field.year ?? '')
    return [{ ...field, label: { ...field.label, vi: label } }, ...(year === undefined ? [] : [year])]
  })
  return fields.map((field) => (
    <FormField key={field.name} schema={schema} collection={collection} field={field} form={form} />
  ))
}
