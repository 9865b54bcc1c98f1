import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { watchCalls } from './calls'

/** How the offices are changes by the minute at most. */
const lookMs = 20_000

export function useOffices(enabled = true) {
  const api = useApi(watchCalls)
  return useQuery({ queryKey: ['offices'], queryFn: api.offices, refetchInterval: lookMs, enabled })
}

/** A change after which the offices are read again. */
export function useChange<In, Out>(change: (input: In) => Promise<Out>) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (input: In) => change(input),
    onSuccess: () => client.invalidateQueries({ queryKey: ['offices'] }),
  })
}
