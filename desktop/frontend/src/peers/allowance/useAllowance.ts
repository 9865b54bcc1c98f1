import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { allowanceCalls } from './calls'

/** This machine's allowance of mobile data. Only an office has one. */
export function useAllowance() {
  return useQuery({
    queryKey: ['node', 'allowance'],
    queryFn: useApi(allowanceCalls).allowance,
    refetchInterval: 30_000,
  })
}
