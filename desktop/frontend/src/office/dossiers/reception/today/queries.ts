// What an officer's first page reads.
import { keepPreviousData, queryOptions, useQuery } from '@tanstack/react-query'
import { readsWork } from '../../../../base/api/changes'
import type { Api } from '../../../../base/api/client'
import { useApi, minuteMs } from '../../../../base/api/queries'
import type { Heap, Whose } from '../../../../base/api/types'
import { todayCalls, type Reminders } from './calls'

/** How many rows the first page opens with. */
export const firstRows = 30

export const todayQuery = (api: Api, heap: Heap | null, limit: number, whose: Whose | null = null) =>
  queryOptions({
    queryKey: ['records', 'today', heap, limit, whose],
    queryFn: ({ signal }) => api.with(todayCalls).today(heap, limit, whose, signal),
    ...readsWork,
  })

/** What the officer has to do. It is of the records, and read again with them; time alone moves it too. */
export function useToday(heap: Heap | null, limit: number, whose: Whose | null = null) {
  return useQuery({
    ...todayQuery(useApi(), heap, limit, whose),
    placeholderData: keepPreviousData,
    refetchInterval: minuteMs,
  })
}

/** What the officer, or anybody, is reminded of. */
export function useReminders(everyone: boolean, limit: number) {
  const api = useApi(todayCalls)
  return useQuery({
    queryKey: ['records', 'reminders', everyone, limit],
    ...readsWork,
    queryFn: () => api.reminders(everyone, limit),
    refetchInterval: minuteMs,
  })
}

export const reasons = ['overdue', 'nobody', 'unaccepted', 'approval', 'soon', 'undated'] as const

/** The sheet's groups that have something in them. Urgent records come first, and count only there. */
export function groupsOf({ items, counts }: Reminders) {
  const urgent = items.filter(({ record }) => record.urgent === true)
  return [
    { reason: 'urgent' as const, count: urgent.length, items: urgent },
    ...reasons.map((reason) => ({
      reason,
      count: (counts[reason] ?? 0) - urgent.filter((item) => item.reason === reason).length,
      items: items.filter((item) => item.reason === reason && item.record.urgent !== true),
    })),
  ].filter(({ count }) => count > 0)
}

/** Enough to hold the urgent reminders, which the node sends first. */
export const urgentAtMost = 50
