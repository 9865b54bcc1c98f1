import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { momentOf, type Draft } from './state'
import { askOf } from './useSaveReception'
import { type DueAnswer, receptionCalls } from './calls'

/** The due date of the dossier that is being received. */
export function useDue(draft: Draft, now: number | null) {
  const api = useApi(receptionCalls)
  const received =
    now === null ? null : draft.received === '' ? Math.floor(now / 60_000) * 60_000 : momentOf(draft.received, now)
  return useQuery<DueAnswer>({
    queryKey: ['due', draft.code, draft.term, received],
    queryFn: () => api.due(askOf(draft, received ?? 0)),
    enabled: draft.code !== '' && received !== null,
    retry: 1, // Otherwise one lost request leaves the citizen without a date until the next minute.
    placeholderData: (last, query) =>
      query?.queryKey[1] === draft.code && query.queryKey[2] === draft.term ? last : undefined, // of the minute before
  })
}
