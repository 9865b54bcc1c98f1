// The state of the drafting form: what is typed, what follows from it, and saving it.
// Until it is saved, the node keeps the typing for its officer, so that it outlasts the window.
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../../../base/api/idempotency'
import { asProblem } from '../../../base/api/problem'
import { useAcceptRecord, useApi } from '../../../base/api/queries'
import type { CollectionProps, Rec, Values } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { dotted } from '../../../base/format/text'
import { complaintTexts, placeErrors } from '../../../feature/record/complaints'
import { changedFields, openDraft, readChanges, typeIn, type Draft } from '../../../base/schema/draft'
import { textIn } from '../../../base/schema/fields'
import { needsSignsFor, originIn, signsFor, symbolFor } from './proposals'
import { recordTexts } from '../../../feature/record/texts'
import { outgoingTexts } from './texts'

export type DraftSource = CollectionProps & {
  /** Null for a new document, which begins with `initial`. */
  record: Rec | null
  initial?: Values
  recent: Rec[]
}

type Typing = {
  edits: Draft
  /** The version that the first edit was made on, so that what arrives meanwhile isn't overwritten unseen. */
  version: Rec['version'] | null
}

const untouched: Typing = { edits: {}, version: null }

export function useDraft({ schema, collection, record, initial = {}, recent }: DraftSource) {
  const { t, label } = useWords(recordTexts, outgoingTexts)
  const api = useApi()
  const once = useSendOnce()
  const accept = useAcceptRecord()
  // An erasure finds the drafts of a record by its id in their key.
  const names = record === null ? ['new', originIn(collection, initial)?.id, textIn(initial, 'Loai')] : [record.id]
  const [{ edits, version }, setTyping, kept] = useKeptDraft(untouched, {
    name: [collection.id, ...names].join('.'),
    register: collection.id,
    title: (typing) => {
      const { HanChe, VeCanBo } = { ...typeIn(collection, initial), ...typing.edits }
      const restricted = record?.secret === true || HanChe === 'true' || Boolean(VeCanBo)
      return dotted(label(collection.label), !restricted && (typing.edits.TrichYeu ?? record?.title))
    },
  })
  const [wrong, setWrong] = useState<Record<string, string>>({})
  const opened = { ...openDraft(collection, record), ...typeIn(collection, initial) }
  const draft = { ...opened, ...edits }
  const dirty = changedFields(opened, draft).length > 0

  const type = (changes: Draft) => {
    const symbol = (of: Draft) => symbolFor(of.Loai ?? '', of.BoPhan ?? '', recent, schema)
    const follows = 'Loai' in changes || ('BoPhan' in changes && draft.KyHieu === symbol(draft))
    const next = { ...edits, ...changes }
    if (follows) next.KyHieu = symbol({ ...draft, ...changes })
    if ('QuyenHan' in changes && !('ThayCho' in changes) && ['', signsFor(draft)].includes(draft.ThayCho ?? ''))
      next.ThayCho = signsFor({ ...draft, ...next })
    setTyping({ edits: next, version: version ?? record?.version ?? null })
    setWrong({})
  }
  // A new document names even what the officer has emptied, or the node would fill it from the origin again.
  const named = record === null ? [...Object.keys(initial), 'Loai', 'TrichYeu'] : []
  const { values, complaints } = readChanges(schema, collection, opened, draft, named)

  const saving = useMutation({
    mutationFn: async () => {
      if (record === null) return once(values, (key) => api.create(collection.id, values, key))
      return dirty ? api.change(collection.id, record.id, { version: version ?? record.version, values }) : record
    },
    onSuccess: (saved) => {
      accept(saved)
      if (record === null) kept.saved() // its own page takes over
      else kept.discard()
    },
  })
  /** Resolves to the saved record, or to null if the form now says what is wrong. */
  const save = async (needsSigner: boolean): Promise<Rec | null> => {
    const found = complaintTexts(complaints, t)
    if (needsSigner && draft.NguoiKy?.trim() === '') found.NguoiKy = t('outgoing.signerNeeded')
    if (needsSigner && needsSignsFor(draft)) found.ThayCho = t('outgoing.signsForNeeded')
    setWrong(found)
    return Object.keys(found).length > 0 ? null : saving.mutateAsync().catch(() => null)
  }
  const refused = saving.error === null ? {} : placeErrors(collection, asProblem(saving.error)).fields
  return {
    draft,
    values,
    dirty,
    kept,
    type,
    save,
    saving,
    errors: { ...refused, ...wrong },
  }
}

export type DraftState = ReturnType<typeof useDraft>
