// The life of one form: opened on a version, typed into, read, sent, and kept as typed when that fails.
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { isKeyUsed, newKey } from '../../base/api/idempotency'
import { asProblem } from '../../base/api/problem'
import { useAcceptRecord, useApi, useChange } from '../../base/api/queries'
import type { Collection, Rec, Schema, Values } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { doubtsAboutDocument, incoming } from '../../office/documents/numbering/doubts'
import {
  changedFields,
  completeDraft,
  openDraft,
  readChanges,
  readNew,
  typeField,
  typeIn,
  type Draft,
} from '../../base/schema/draft'
import { findField, isUrgency, urgency } from '../../base/schema/fields'
import { inputId } from '../fields/FieldInput'
import { complaintTexts, placeErrors } from './complaints'
import { useSecondLook } from './useSecondLook'
import { numberingTexts } from '../../office/documents/numbering/texts'
import { titleOf } from './naming'
import { recordTexts } from './texts'

export type FormState = {
  typed: (name: string) => string
  type: (name: string, text: string) => void
  errors: Record<string, string>
}

type Typing = {
  /** Only the fields that differ from the record, so that a colleague's change of another field stays. */
  edits: Draft
  /** The version that the first edit was made on. The node keeps both values of a field that has changed since. */
  version: Rec['version'] | null
  /** A new record's idempotency key, so that a draft which comes back after its save makes no second record. */
  key: string
  /** The file that the typing began with. */
  file?: string
}

/** What one form of a new record hands to another that takes its place. Its draft stays until `saved` is called. */
export type Handover = { edits: Draft; saved: () => void }

type Beginning = {
  initial?: Values | undefined
  /** Fields that are saved again even as they are. */
  again?: string[] | undefined
  /** `initial` is the officer's own unsaved typing, so it is a draft from the start. */
  begun?: boolean | undefined
  /** Names the file that `initial` was read from. Only corrections make it a draft, which returns with that file. */
  file?: string | undefined
  /** What she typed before she added that file. It goes before `initial`. */
  carried?: Handover | null
  /** Returns the values of a new record's fields that she hasn't changed. No draft keeps them, so they stay current. */
  untouched?: ((edits: Draft) => Values) | undefined
}

/** `record` is what the form was opened on (null for a new one); later versions don't touch it. */
export function useRecordForm(
  schema: Schema,
  collection: Collection,
  record: Rec | null,
  onSaved: (record: Rec) => void,
  { initial = {}, again = [], begun = false, file, carried, untouched }: Beginning = {},
) {
  const { t, label } = useWords(recordTexts, numberingTexts)
  const api = useApi()
  const change = useChange()
  const accept = useAcceptRecord()
  const now = useNow()
  const look = useSecondLook()
  const [opened] = useState(() => ({ record, draft: openDraft(collection, record) }))
  const below = (edits: Draft): Draft => ({ ...opened.draft, ...typeIn(collection, untouched?.(edits) ?? {}) })
  const editsIn = (typed: Draft, base = opened.draft): Draft =>
    Object.fromEntries(changedFields(base, typed).map((name) => [name, typed[name] ?? '']))
  const [first] = useState<Typing>(() => ({
    edits: editsIn({ ...typeIn(collection, initial), ...carried?.edits }),
    version: record?.version ?? null,
    key: newKey(),
    ...(file === undefined ? {} : { file }),
  }))
  const [typing, setTyping, kept] = useKeptDraft(first, {
    name: `record.${collection.id}.${record?.id ?? 'new'}`,
    register: collection.id,
    // The title stands on her first page, and a new record may yet turn out to be restricted.
    title: ({ edits }) =>
      dotted(label(collection.label), record ? titleOf(record, t) : !collection.secret && edits[collection.title]),
    worthKeeping: ({ edits }) =>
      begun || changedFields(first.edits, edits).length + changedFields(edits, first.edits).length > 0,
    begun,
    continues: (earlier) => file === undefined || earlier.file === file,
  })
  const draft = { ...below(typing.edits), ...typing.edits }
  const setDraft = (next: (last: Draft) => Draft) =>
    setTyping((last) => {
      const base = below(last.edits)
      return { ...last, edits: editsIn(next({ ...base, ...last.edits }), base) }
    })
  const [errors, setErrors] = useState<Record<string, string>>({})
  const [others, setOthers] = useState<string[]>([])
  const [attempt, setAttempt] = useState(0)
  const [nothingChanged, setNothingChanged] = useState(false)

  const save = useMutation({
    mutationFn: (values: Values) =>
      opened.record === null
        ? api.create(collection.id, values, typing.key)
        : change(collection.id, opened.record.id, {
            version: typing.version ?? opened.record.version,
            values,
            ...(again.length > 0 ? { again: true } : {}),
          }),
    onSuccess: (saved) => {
      kept.saved()
      carried?.saved()
      accept(saved)
      onSaved(saved)
    },
    onError: (error) => {
      // She is told that an earlier attempt was saved, and may save this as another record.
      if (opened.record === null && isKeyUsed(error)) setTyping((last) => ({ ...last, key: newKey() }))
      const placed = placeErrors(collection, asProblem(error))
      setErrors(placed.fields)
      setOthers(placed.others)
    },
  })

  const type = (name: string, text: string) => {
    setDraft((last) => typeField(schema, collection, last, name, text))
    setErrors((last) =>
      name in last ? Object.fromEntries(Object.entries(last).filter(([field]) => field !== name)) : last,
    )
    setNothingChanged(false)
  }

  const dirty = changedFields(opened.draft, draft).length > 0

  const submit = () => {
    if (save.isPending || save.isSuccess) return
    save.reset()
    setAttempt((n) => n + 1)
    setOthers([])
    if (opened.record !== null && !dirty && again.length === 0) return setNothingChanged(true)
    const typed = now === null ? draft : completeDraft(collection, draft, now)
    setDraft(() => typed)
    const reading =
      opened.record === null
        ? readNew(schema, collection, typed)
        : readChanges(schema, collection, opened.draft, typed, again)
    const found = complaintTexts(reading.complaints, t)
    // The node accepts a certification without a fee, which would leave the day's cash short.
    const fee = opened.record === null ? (collection.copies?.fee ?? '') : ''
    if (fee !== '' && (reading.values[fee] ?? null) === null) found[fee] ??= t('form.feeNeeded')
    if (isUrgency(collection, urgency) && typed[urgency] === '' && opened.record?.ended === undefined)
      found[urgency] = t('form.urgencyNeeded')
    setErrors(found)
    if (Object.keys(found).length > 0) return
    if (collection.id !== incoming) return save.mutate(reading.values)
    const saving = { record: opened.record, changes: reading.values, nowMs: now }
    void look.passes(() => doubtsAboutDocument(api, t, saving)).then((passes) => passes && save.mutate(reading.values))
  }

  const listed = Object.entries(errors).map(([name, says]) => {
    const field = findField(collection, name)
    return { key: name, says, input: inputId(name), label: field === undefined ? name : label(field.label) }
  })

  return {
    typed: (name: string) => draft[name] ?? '',
    type,
    errors,
    problem: save.error === null ? null : asProblem(save.error),
    version: typing.version,
    nothingChanged,
    /** A draft that began with a file belongs to that file, and to no other. */
    handover: typing.file === undefined ? { edits: typing.edits, saved: kept.saved } : null,
    /** For `Form`. */
    props: {
      onSubmit: submit,
      mutation: save,
      draft: kept,
      attempt,
      errors: [...listed, ...others.map((says) => ({ key: says, says }))],
      doubts: look.doubts,
    },
  }
}
