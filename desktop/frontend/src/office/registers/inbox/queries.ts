// What the inbox holds.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import type { InboxKind, Rec } from '../../../base/api/types'
import { inboxCalls } from './calls'

export function useInboxCounts(enabled = true) {
  const api = useApi(inboxCalls)
  return useQuery({ queryKey: ['inbox', 'counts'], queryFn: api.inboxCounts, enabled })
}

export function useFindings({ collection, id }: Rec) {
  const api = useApi(inboxCalls)
  return useQuery({ queryKey: ['inbox', 'findings', collection, id], queryFn: () => api.findings(collection, id) })
}

export function useInbox(kind: InboxKind | null, cursor: string | undefined) {
  const api = useApi(inboxCalls)
  return useQuery({
    queryKey: ['inbox', 'page', kind, cursor],
    queryFn: () => api.inbox({ ...(kind === null ? {} : { kind }), ...(cursor === undefined ? {} : { cursor }) }),
    placeholderData: keepPreviousData,
  })
}
