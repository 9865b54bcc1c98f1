// The form of any collection, for a new record or an edit, laid out by the pack's sections.
import { useEffect, useRef, useState } from 'react'
import { PaperReader, type FromPaper } from '../../office/suggest/PaperReader'
import { petitions, SortingSuggestion } from '../../office/suggest/Sorting'
import type { Collection, Field, Rec, Schema, Values } from '../../base/api/types'
import { isEscapeTaken } from '../../base/ui/shortcuts'
import { useKey, useSaveKeys } from '../../base/ui/useSaveKeys'
import { inputId } from '../fields/FieldInput'
import { FormField } from './FormField'
import { useWords } from '../../base/i18n'
import { SharedNumber } from '../../people/households/SharedNumber'
import { questionsOf } from '../../office/reception/answers'
import { AnswerFields } from '../../office/reception/AnswerFields'
import { fields, receives } from '../../office/reception/state'
import { openDraft } from '../../base/schema/draft'
import { findField, isUrgency, layout, splitLines, worthAsking } from '../../base/schema/fields'
import { whenUncovered } from '../../base/ui/focus'
import { Form } from '../../base/ui/Form'
import { Icon } from '../../base/ui/icons'
import { Note } from '../../base/ui/Note'
import { MissingPapers } from './MissingPapers'
import { firstToEdit, FoldedPart, mostUnfolded } from './Parts'
import { ProcedureInput } from './ProcedureInput'
import css from './record.module.css'
import { SimilarNote } from './SimilarNote'
import { useRecordForm, type FormState } from './useRecordForm'
import { recordTexts } from './texts'

type Props = {
  schema: Schema
  collection: Collection
  /** The record as it is now; null for a new one. The form keeps what it was opened on. */
  record: Rec | null
  /** What the form has typed in it from the start. */
  initial?: Values | undefined
  /** Fields that are saved again even as they are: what was saved of them wasn't taken. */
  again?: string[] | undefined
  /** `initial` is unsaved typing from elsewhere, which no earlier draft replaces. */
  begun?: boolean
  /** Names the file that `initial` was read from. Only a draft that began with the same file replaces it. */
  file?: string
  onSaved: (record: Rec) => void
  onCancel: () => void
  cancelLabel?: string
  /** Replaces what Escape does, which is to cancel. */
  onEscape?: () => void
}

export function RecordForm({
  schema,
  collection,
  record,
  onSaved,
  onCancel,
  cancelLabel,
  onEscape,
  ...beginning
}: Props) {
  const { t, label } = useWords(recordTexts)
  const [openedOn] = useState(record)
  const form = useRecordForm(schema, collection, openedOn, onSaved, beginning)
  const reopening = openedOn?.reopening
  const reopens = reopening?.codes.some(
    (code) => code === form.typed(reopening.field) && code !== openedOn?.values[reopening.field],
  )
  useSaveKeys(form.props.onSubmit)
  const ref = useFocusOnOpen()
  useKey(
    (event) => event.key === 'Escape' && !event.defaultPrevented && !isEscapeTaken(),
    onEscape ?? (() => ref.current?.querySelector<HTMLElement>('[data-cancel]')?.click()),
  )
  return (
    <Form
      ref={ref}
      {...form.props}
      onCancel={onCancel}
      cancelLabel={cancelLabel}
      confirmCancel
      enterSubmits={false}
      submitProps={{ size: 'sm' }}
      actions={
        <span className={css.keys}>
          <kbd>Ctrl</kbd>+<kbd>Enter</kbd> {t('help.save')}
        </span>
      }
    >
      {record !== null && record.version !== form.version && form.problem?.code !== 'conflict' && (
        <Note tone="wait" title={t('record.changedElsewhere')}>
          {t('record.changedElsewhereHint')}
        </Note>
      )}
      {form.nothingChanged && <Note tone="plain" title={t('record.nothingChanged')} alert />}
      {openedOn === null && collection.person !== null && !receives(collection) && (
        <SimilarNote collection={collection} person={collection.person} typed={form.typed} />
      )}
      {collection.person !== null && (
        <SharedNumber
          name={form.typed(collection.person.name)}
          number={form.typed(collection.person.number)}
          except={openedOn?.id}
        />
      )}
      {openedOn === null && collection.person !== null && <PersonFromPaper person={collection.person} form={form} />}
      <RecordFields
        schema={schema}
        collection={collection}
        record={openedOn}
        form={form}
        filled={Object.keys(beginning.initial ?? {})}
      />
      {reopening !== undefined && reopens === true && <Note tone="wait">{label(reopening.says)}</Note>}
    </Form>
  )
}

/** The field that the address names takes the focus, or else the first that waits for a person. */
function useFocusOnOpen() {
  const ref = useRef<HTMLFormElement>(null)
  useEffect(
    () =>
      whenUncovered(() => {
        const named = document.getElementById(inputId(new URLSearchParams(location.search).get('field') ?? ''))
        const waiting = ':is(input, textarea):not([type=hidden], [data-generated], details:not([open]) *)'
        if (named === null) ref.current?.querySelector<HTMLElement>(waiting)?.focus({ preventScroll: true })
        else named.focus()
        if (named instanceof HTMLInputElement) named.select()
      }),
    [],
  )
  return ref
}

function PersonFromPaper({ person, form }: { person: NonNullable<Collection['person']>; form: FormState }) {
  const wanted = (['name', 'number', 'born', 'address', 'phone'] as const).filter((part) => person[part] !== '')
  const take = (read: FromPaper) =>
    wanted.forEach((part) => read[part] !== undefined && form.type(person[part], read[part]))
  return (
    <PaperReader
      wanted={wanted}
      has={(part) => (part === 'procedure' ? '' : form.typed(person[part]))}
      onAccept={take}
    />
  )
}

type FieldsProps = { schema: Schema; collection: Collection; record: Rec | null; form: FormState }

/** A new record's form asks first for what the pack names, what is required and what is `filled` from the start. */
export function RecordFields({ filled, ...props }: FieldsProps & { filled: string[] }) {
  const { collection, record, form } = props
  const { t } = useWords(recordTexts)
  const [unfolded, setUnfolded] = useState(false)
  // The procedure's name stands in the field in which it is chosen.
  const editable = ({ name, retired }: Field) =>
    (retired !== true || (record?.values[name] ?? null) !== null || form.typed(name) !== '') &&
    name !== collection.first_due &&
    (record === null || name !== collection.status) &&
    !(receives(collection) && name === fields.what)
  const sections = (wanted: (field: Field) => boolean) =>
    layout(collection)
      .map(({ label, fields }) => ({ label, fields: fields.filter(editable).filter(wanted) }))
      .filter(({ fields }) => fields.length > 0)
  const draw = (parts: Layout) => parts.map((part, i) => <Section key={i} {...props} section={part} />)
  if (record !== null || collection.asks === undefined) {
    const all = sections(() => true)
    if (record !== null && all.length > 1 && all.flatMap((part) => part.fields).length > mostUnfolded)
      return <FoldedParts {...props} parts={all} />
    // The heading of an only section would repeat the page's title.
    return draw(all.length === 1 ? all.map((part) => ({ ...part, label: null })) : all)
  }

  const needed = collection.fields.filter((field) => field.required || filled.includes(field.name))
  const first = [
    ...new Set([...worthAsking(props.schema, collection, collection.asks), ...needed.map(({ name }) => name)]),
  ]
  const asked = first.flatMap((name) => findField(collection, name) ?? []).filter(editable)
  const rest = sections(({ name }) => !first.includes(name))
  const folded = rest.flatMap(({ fields }) => fields)
  const typed = folded.filter(({ name }) => form.typed(name) !== '').length
  if (!unfolded && folded.some(({ name }) => name in form.errors)) setUnfolded(true)
  return (
    <>
      <Section {...props} section={{ label: null, fields: asked }} />
      {folded.length > 0 && (
        <button type="button" className={css.empty} aria-expanded={unfolded} onClick={() => setUnfolded(!unfolded)}>
          {t('record.moreFields')} {typed > 0 && t('record.moreFilled', { n: typed })}{' '}
          <Icon name={unfolded ? 'up' : 'down'} size={12} />
        </button>
      )}
      {unfolded && draw(rest)}
    </>
  )
}

type Layout = ReturnType<typeof layout>

function FoldedParts({ parts, ...props }: FieldsProps & { parts: Layout }) {
  const { t, label } = useWords(recordTexts)
  const { collection, record, form } = props
  const stored = openDraft(collection, record)
  const first = firstToEdit(
    collection,
    parts.flatMap((part) => part.fields),
  )
  const needed = ({ name }: Field) => name in form.errors || form.typed(name) !== (stored[name] ?? '')
  // Answers have no place in the layout: they are typed where the dossier's statements stand.
  const answered = collection.fields.some((field) => field.answer === true && needed(field))
  return parts.map((part, i) => (
    <FoldedPart
      key={i}
      title={part.label === null ? t('record.moreFields') : label(part.label)}
      first={part.fields.some(({ name }) => name === first)}
      needed={part.fields.some((field) => needed(field) || (answered && field.name === fields.said))}
    >
      <Section {...props} section={{ ...part, label: null }} />
    </FoldedPart>
  ))
}

function Section({ schema, collection, record, form, section }: FieldsProps & { section: Layout[number] }) {
  const { label } = useWords()
  const receiving = receives(collection)
  // The urgency is asked right below the text that it is about.
  const urgency = collection.fields.find(({ name }) => isUrgency(collection, name))
  return (
    <fieldset className={css.section}>
      {section.label !== null && <legend>{label(section.label)}</legend>}
      <div className={css.grid}>
        {section.fields
          .filter((field) => field !== urgency)
          .map((field) => (
            <div
              key={field.name}
              data-wide={
                field.type === 'multiline' || field.type === 'list' || (receiving && field.name === fields.code)
              }
            >
              {receiving && field.name === fields.code ? (
                <ProcedureInput
                  collection={collection}
                  form={form}
                  reopened={record?.reopened === true}
                  overdue={record?.due?.late === true}
                />
              ) : field.name === fields.said && questionsOf(collection, form.typed(fields.code)).length > 0 ? (
                <AnswerFields schema={schema} collection={collection} form={form} />
              ) : receiving && field.name === fields.missing ? (
                <MissingPapers
                  field={field}
                  code={form.typed(fields.code)}
                  held={splitLines(form.typed(fields.papers))}
                  typed={form.typed(field.name)}
                  onType={form.type}
                  error={form.errors[field.name]}
                />
              ) : (
                <FormField schema={schema} collection={collection} field={field} form={form} />
              )}
              {collection.id === petitions.register && field.name === petitions.text && (
                <>
                  {urgency && <FormField schema={schema} collection={collection} field={urgency} form={form} />}
                  <SortingSuggestion
                    schema={schema}
                    collection={collection}
                    id={record?.id}
                    typed={form.typed}
                    onAccept={(values) =>
                      Object.entries(values).forEach(([name, value]) => form.type(name, String(value)))
                    }
                  />
                </>
              )}
            </div>
          ))}
      </div>
    </fieldset>
  )
}
