// The form of any register: for a new record, or for the sections of a record that are being edited.
import { useEffect, useImperativeHandle, useRef, useState, type Ref } from 'react'
import { PaperReader, type FromPaper } from '../../office/dossiers/suggest/PaperReader'
import type { Collection, Rec, Schema, Values } from '../../base/api/types'
import type { Draft } from '../../base/schema/draft'
import { isEscapeTaken } from '../../base/ui/shortcuts'
import { useKey, useSaveKeys } from '../../base/ui/useSaveKeys'
import { inputId } from '../fields/FieldInput'
import { useWords } from '../../base/i18n'
import { SharedNumber } from '../../office/people/households/SharedNumber'
import { receives } from '../../office/dossiers/reception/state'
import { whenUncovered } from '../../base/ui/focus'
import { Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { RareFields, Sections } from './RecordFields'
import { useShownFields, type FormSection } from './shownFields'
import { SimilarNote } from './SimilarNote'
import { useRecordForm, type FormState, type Handover } from './useRecordForm'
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
  /** What she typed before she added that file. */
  carried?: Handover | null
  /** Holds the typing, for a form that takes this one's place. */
  handover?: Ref<Handover | null>
  /** Returns the values of a new record's fields that she hasn't changed. */
  untouched?: ((edits: Draft) => Values) | undefined
  /** By default the pack's sections, all of them open. */
  sections?: FormSection[]
  /** The field that takes the focus. By default it is the first that waits for a person. */
  focus?: string | undefined
  /** Holds whether the form has unsaved changes. */
  changed?: Ref<boolean>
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
  sections,
  focus,
  changed,
  handover,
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
  useImperativeHandle(changed, () => form.props.draft.changed)
  useImperativeHandle<Handover | null, Handover | null>(handover, () => form.handover)
  const fields = { schema, collection, record: openedOn, form }
  const named = [
    ...Object.keys({ ...beginning.initial, ...beginning.carried?.edits }),
    ...(beginning.again ?? []),
    focus ?? '',
  ]
  const shown = useShownFields({ ...fields, named, sections })
  const ref = useFocus(focus, record !== null)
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
      rows
      actions={<RareFields {...shown} />}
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
      <Sections {...fields} sections={shown.sections} />
      {reopening !== undefined && reopens === true && <Note tone="wait">{label(reopening.says)}</Note>}
    </Form>
  )
}

/** A section's form is `amidst` a page, which then scrolls to it. */
function useFocus(field: string | undefined, amidst: boolean) {
  const ref = useRef<HTMLFormElement>(null)
  useEffect(
    () =>
      whenUncovered(() => {
        const named = document.getElementById(inputId(field ?? ''))
        const waiting = ':is(input, textarea):not([type=hidden], [data-generated], :disabled)'
        const input = named?.matches(':enabled') ? named : ref.current?.querySelector<HTMLElement>(waiting)
        input?.focus({ preventScroll: true })
        if (input === named && named instanceof HTMLInputElement) named.select()
        // A page that has just opened scrolls to its top first.
        requestAnimationFrame(() => {
          if (!amidst || document.activeElement !== input) return
          for (const element of [ref.current, input]) element?.scrollIntoView({ block: 'nearest' })
        })
      }),
    [field, amidst],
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
