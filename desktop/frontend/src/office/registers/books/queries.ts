import { useQuery } from '@tanstack/react-query'
import { useApi, useRights } from '../../../base/api/queries'
import { booksCalls } from './calls'

/** How many of last year's books a leader has yet to close. Nobody else asks. */
export function useBooksDue(enabled: boolean) {
  const { leads } = useRights()
  return useQuery({ queryKey: ['records', 'yearEnd'], queryFn: useApi(booksCalls).booksDue, enabled: enabled && leads })
}
