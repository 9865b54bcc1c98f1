import { useQuery } from '@tanstack/react-query'
import { useApi, useRights } from '../../../base/api/queries'
import { lostFilesCalls } from './calls'

export function useLostFiles() {
  const enabled = useRights().may('manage')
  return useQuery({
    queryKey: ['node', 'lostFiles'],
    queryFn: useApi(lostFilesCalls).lostFiles,
    enabled,
    refetchInterval: 60_000,
  })
}
