import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { type Mergers, mergersCalls } from './calls'

export function useMergers() {
  return useQuery({ queryKey: ['office', 'mergers'], queryFn: useApi(mergersCalls).mergers })
}

/** Saves or withdraws a decision. Names and figures then change on every page, so everything is read again. */
export function useDecide<Input>(send: (input: Input) => Promise<Mergers>, onSuccess: () => void) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (input: Input) => send(input),
    onSuccess,
    onSettled: () => void client.invalidateQueries(),
  })
}
