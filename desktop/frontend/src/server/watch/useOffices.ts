import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { useAtCentre } from '../../feature/network/level'
import { watchCalls } from './calls'

/** How the offices are changes by the minute at most. */
const lookMs = 20_000

export function useOffices(enabled = true) {
  const api = useApi(watchCalls)
  return useQuery({ queryKey: ['offices'], queryFn: api.offices, refetchInterval: lookMs, enabled })
}

/** What deserves a call although nothing is broken. Only a province has advice. */
export function useAdvice() {
  const api = useApi(watchCalls)
  return useQuery({
    queryKey: ['offices', 'advice'],
    queryFn: async () => (await api.provinceAdvice()).items,
    refetchInterval: 3 * lookMs,
    staleTime: 0,
    enabled: !useAtCentre(),
  })
}

/** A change after which the offices are read again. */
export function useChange<In, Out>(change: (input: In) => Promise<Out>) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (input: In) => change(input),
    onSuccess: () => client.invalidateQueries({ queryKey: ['offices'] }),
  })
}
