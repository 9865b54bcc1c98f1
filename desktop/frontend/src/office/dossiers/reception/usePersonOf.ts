import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { receptionCalls } from './calls'

/** Whom a record is about, and all that they have here. */
export function usePersonOf(collection: string, id: string) {
  const api = useApi(receptionCalls)
  return useQuery({ queryKey: ['records', 'person', collection, id], queryFn: () => api.personOf(collection, id) })
}
