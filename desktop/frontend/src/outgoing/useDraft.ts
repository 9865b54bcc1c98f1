// The state of the drafting form: what is typed, the symbol that follows from it, and saving it.
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../api/idempotency'
import { asProblem } from '../api/problem'
import { useAcceptRecord, useApi } from '../api/queries'
import type { Rec, Values } from '../api/types'
import { useWords } from '../i18n'
import { complaintTexts, placeErrors } from '../record/complaints'
import type { CollectionProps } from '../record/RecordPage'
import { changedFields, openDraft, readChanges, typeIn, type Draft } from '../schema/draft'
import { symbolFor } from './proposals'

export type DraftSource = CollectionProps & {
  /** Null for a new document, which begins with `initial`. */
  record: Rec | null
  initial?: Values
  recent: Rec[]
}

export function useDraft({ schema, collection, record, initial = {}, recent }: DraftSource) {
  const { t } = useWords()
  const api = useApi()
  const once = useSendOnce()
  const accept = useAcceptRecord()
  const [edits, setEdits] = useState<Draft>({})
  // The version that the first edit was made on, so that what arrives meanwhile isn't overwritten unseen.
  const [base, setBase] = useState<Rec | null>(null)
  const [wrong, setWrong] = useState<Record<string, string>>({})
  const opened = { ...openDraft(collection, base ?? record), ...typeIn(collection, initial) }
  const draft = { ...opened, ...edits }
  const dirty = changedFields(opened, draft).length > 0

  const type = (changes: Draft) => {
    const symbol = (of: Draft) => symbolFor(of.Loai ?? '', of.BoPhan ?? '', recent)
    const follows = 'Loai' in changes || ('BoPhan' in changes && draft.KyHieu === symbol(draft))
    setEdits((last) => ({ ...last, ...changes, ...(follows ? { KyHieu: symbol({ ...draft, ...changes }) } : {}) }))
    setBase(base ?? record)
    setWrong({})
  }
  // A new document names even what the officer has emptied, or the node would fill it from the origin again.
  const named = record === null ? [...Object.keys(initial), 'Loai', 'TrichYeu'] : []
  const { values, complaints } = readChanges(schema, collection, opened, draft, named)

  const saving = useMutation({
    mutationFn: async () => {
      if (record === null) return once(values, (key) => api.create(collection.id, values, key))
      return dirty ? api.change(collection.id, record.id, { version: (base ?? record).version, values }) : record
    },
    onSuccess: (saved) => {
      accept(saved)
      if (record === null) return // its own page takes over
      setEdits({})
      setBase(null)
    },
  })
  /** Resolves to the saved record, or to null if the form now says what is wrong. */
  const save = async (needsSigner: boolean): Promise<Rec | null> => {
    const found = complaintTexts(complaints, t)
    if (needsSigner && draft.NguoiKy?.trim() === '') found.NguoiKy = t('outgoing.signerNeeded')
    setWrong(found)
    return Object.keys(found).length > 0 ? null : saving.mutateAsync().catch(() => null)
  }
  const refused = saving.error === null ? {} : placeErrors(collection, asProblem(saving.error)).fields
  return { draft, values, dirty, type, save, saving, errors: { ...refused, ...wrong } }
}

export type DraftState = ReturnType<typeof useDraft>
