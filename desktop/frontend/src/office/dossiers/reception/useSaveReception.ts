// Saves a reception as a dossier, prints its slip, and opens the dossier.
import { useMutation } from '@tanstack/react-query'
import type { Api } from '../../../base/api/client'
import { useAcceptRecord, useApi } from '../../../base/api/queries'
import type { Collection, Values } from '../../../base/api/types'
import { useNotice } from '../../../base/ui/notices'
import { navigate, paths } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { feeValues } from './payment'
import { printHtml } from '../../../base/ui/print'
import { deadlineOf, fields, filled, momentOf, toValues, type Draft } from './state'
import { slipsCalls } from '../slips/calls'
import { receptionCalls } from './calls'
import { receptionTexts } from './texts'

/** Of what the due date is asked. */
export const askOf = ({ code, term }: Draft, received: number) => ({
  procedure: code,
  received_ms: received,
  ...(term === null ? {} : { term }),
})

/** It asks the node itself for all that follows from the draft, since who types fast saves before the page has it. */
async function dossierOf(api: Api, collection: Collection, draft: Draft, now: number): Promise<Values> {
  const listed = draft.code !== ''
  const [procedure, due] = await Promise.all([
    listed ? api.with(receptionCalls).procedure(draft.code) : undefined,
    listed && deadlineOf(draft.due, now) === null
      ? api.with(receptionCalls).due(askOf(draft, momentOf(draft.received, now) ?? now))
      : undefined,
  ])
  const values = toValues(collection, draft, procedure, due, now)
  if (collection.fee === undefined) return values
  const [{ fee }, { officer }] = await Promise.all([
    api.with(receptionCalls).preview(collection.id, values),
    api.session(),
  ])
  const taken = { at: new Date(now).toISOString(), officer: officer.name }
  return { ...values, ...filled(feeValues(collection.fee, draft.fee, fee, taken)) }
}

export function useSaveReception(collection: Collection, drop: () => void) {
  const { t } = useWords(receptionTexts)
  const api = useApi(slipsCalls)
  const accept = useAcceptRecord()
  const notice = useNotice()
  return useMutation({
    mutationFn: async ({ draft, now, print }: { draft: Draft; now: number; print: boolean }) => {
      const values = await dossierOf(api, collection, draft, now)
      const saved = await api.create(collection.id, values, draft.key)
      const form = fields.missing in values ? 'missing' : 'receipt'
      // It is saved: a printer that fails takes nothing back.
      const slip = print ? await api.printSlip(collection.id, saved.id, form).catch(() => null) : null
      return { saved, print, slip }
    },
    onSuccess: ({ saved, print, slip }) => {
      drop()
      accept(saved)
      notice(
        t('reception.saved', { code: String(saved.values[collection.code ?? ''] ?? '') }),
        print && slip === null ? t('reception.notPrinted') : undefined,
      )
      if (slip !== null) printHtml(slip.html)
      navigate(paths.record(collection.id, saved.id), { replace: true, unguarded: true })
    },
  })
}
