// What the first script needs. The other calls are in calls.ts, which loads with the pages.
import { useQuery } from '@tanstack/react-query'
import type { Transport } from '../../../base/api/calls'
import { minuteMs, useApart, useApi, useNode } from '../../../base/api/queries'
import { readsAnswers } from '../hamletquestions/queries'

export const hamletFormsKey = ['records', 'hamlet-forms']

export const hamletCountCalls = ({ client, run }: Transport) => ({
  hamletCounts: (query: { before?: string } = {}) => run(client.GET('/api/v0/hamlet-forms', { params: { query } })),
})

/** Undefined where there are no hamlets. Forms count as settings, so their changes are followed. */
export function useHamletCounts() {
  const api = useApi(hamletCountCalls)
  const role = useNode().data?.role
  const enabled = !useApart() && role !== undefined && role !== 'province'
  const when = { ...readsAnswers, enabled, refetchInterval: 30 * minuteMs } // A request becomes due without a change.
  return useQuery({ queryKey: hamletFormsKey, queryFn: () => api.hamletCounts(), ...when }).data
}

/** Names the draft with an officer's corrections to a form. */
export const draftName = (id: string) => `hamlet-form.${id}`

/** Returns the ID of the form that a draft's key belongs to, if any. */
export const formOfDraft = (key: string | null) => /^hamlet-form\.(.+)~/.exec(key ?? '')?.[1]
