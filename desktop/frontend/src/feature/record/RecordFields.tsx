// The inputs of a record's form, each beside its label, where the record's page shows the value.
import { flushSync } from 'react-dom'
import type { CollectionProps, Field, Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { isUrgency, splitLines } from '../../base/schema/fields'
import { FieldRows } from '../../base/ui/Form'
import { AnswerFields } from '../../office/dossiers/reception/AnswerFields'
import { questionsOf } from '../../office/dossiers/reception/answers'
import { fields, receives } from '../../office/dossiers/reception/state'
import { petitions, SortingSuggestion } from '../../office/dossiers/suggest/Sorting'
import { inputId } from '../fields/FieldInput'
import { FormField } from './FormField'
import { MissingPapers } from './MissingPapers'
import { OriginInput, originField } from './OriginInput'
import { ProcedureInput } from './ProcedureInput'
import css from './record.module.css'
import { useShownFields, type Section } from './shownFields'
import { recordTexts } from './texts'
import type { FormState } from './useRecordForm'

type Props = CollectionProps & { record: Rec | null; form: FormState }

/** A new record's fields outside a form, as a preview shows them. */
export function RecordFields({ filled, ...props }: Props & { filled: string[] }) {
  const shown = useShownFields({ ...props, named: filled })
  return (
    <>
      <Sections {...props} sections={shown.sections} />
      <RareFields {...shown} />
    </>
  )
}

export function Sections({ sections, ...props }: Props & { sections: Section[] }) {
  const { label } = useWords()
  // The heading of a new record's only section would repeat the page's title.
  const titled = props.record !== null || sections.length > 1
  return sections.map(
    (section, i) =>
      section.fields.length > 0 && (
        <fieldset key={i} className={css.section}>
          {titled && section.label !== null && <legend>{label(section.label)}</legend>}
          <FieldRows>
            {withUrgencyBelowText(props, section.fields).map((field) => (
              <Input key={field.name} {...props} field={field} />
            ))}
          </FieldRows>
        </fieldset>
      ),
  )
}

/** The link goes with its click, so the first field that it shows takes the focus. */
export function RareFields({ rare, showRare }: ReturnType<typeof useShownFields>) {
  const { t } = useWords(recordTexts)
  if (rare.length === 0) return null
  const show = () => {
    flushSync(showRare)
    rare.flatMap(({ name }) => document.getElementById(inputId(name)) ?? [])[0]?.focus()
  }
  return (
    <button type="button" className={css.rare} onClick={show}>
      {t('record.rareFields', { n: rare.length })}
    </button>
  )
}

function withUrgencyBelowText({ collection }: Props, shown: Field[]): Field[] {
  const urgency = shown.find(({ name }) => isUrgency(collection, name))
  if (urgency === undefined || !shown.some(({ name }) => name === petitions.text)) return shown
  return shown.flatMap((field) => (field === urgency ? [] : field.name === petitions.text ? [field, urgency] : field))
}

function Input({ record, ...props }: Props & { field: Field }) {
  const { schema, collection, field, form } = props
  if (record === null && field === originField(collection)) return <OriginInput field={field} form={form} />
  const receiving = receives(collection)
  if (receiving && field.name === fields.code)
    return <ProcedureInput collection={collection} form={form} record={record} />
  if (field.name === fields.said && questionsOf(collection, form.typed(fields.code)).length > 0)
    return <AnswerFields schema={schema} collection={collection} form={form} />
  if (receiving && field.name === fields.missing)
    return (
      <MissingPapers
        field={field}
        code={form.typed(fields.code)}
        held={splitLines(form.typed(fields.papers))}
        typed={form.typed(field.name)}
        onType={form.type}
        error={form.errors[field.name]}
      />
    )
  return (
    <>
      <FormField {...props} />
      {isUrgency(collection, field.name) && (
        <SortingSuggestion
          schema={schema}
          collection={collection}
          id={record?.id}
          typed={form.typed}
          onAccept={(values) => Object.entries(values).forEach(([name, value]) => form.type(name, String(value)))}
        />
      )}
    </>
  )
}
