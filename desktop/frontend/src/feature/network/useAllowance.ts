import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'

/** This machine's allowance of mobile data. Only an office has one. */
export function useAllowance() {
  return useQuery({ queryKey: ['node', 'allowance'], queryFn: useApi().allowance, refetchInterval: 30_000 })
}
