// Whether a closed book holds a record.
import { useQuery } from '@tanstack/react-query'
import { useApi, useNode } from '../../../base/api/queries'
import type { Collection, Rec } from '../../../base/api/types'
import { booksCalls } from './calls'

export const useHasBooks = (collection: Collection | undefined) =>
  Boolean(useNode().data?.commune) && collection?.printed?.yearly === true

export function useBookLock(collection: Collection | undefined, record: Rec) {
  const api = useApi(booksCalls)
  return useQuery({
    queryKey: ['records', 'lock', record.collection, record.id],
    queryFn: () => api.bookLock(record.collection, record.id),
    enabled: useHasBooks(collection),
  })
}
