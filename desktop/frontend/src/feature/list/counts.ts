// How much work a register holds, for its tabs and the line beside its title.
import { useNode, useSearchPage } from '../../base/api/queries'
import type { Collection, Search } from '../../base/api/types'
import { findField } from '../../base/schema/fields'
import type { ListState } from '../../base/schema/search'

/** A count is undefined until it is known, and where the register has no such thing. */
export type Counts = Record<'all' | 'open' | 'mine' | 'overdue' | 'urgent', number | undefined>

/** Of a list's conditions, only the commune narrows the counts. */
export function useCounts(collection: Collection, { commune }: ListState, wanted: boolean): Counts {
  const role = useNode().data?.role
  const hasMine = collection.assigned !== undefined && role !== undefined && role !== 'province'
  const urgent = findField(collection, collection.urgent ?? '')
  const open = { open: true, ...(commune === null ? {} : { commune }) }
  return {
    all: useCount(collection, { ...open, open: false }, wanted),
    open: useCount(collection, open, wanted),
    mine: useCount(collection, { ...open, whose: 'mine' }, wanted && hasMine),
    overdue: useCount(collection, { ...open, overdue: true }, wanted),
    urgent: useCount(
      collection,
      { ...open, filters: [{ field: urgent?.name ?? '', op: 'eq', value: true }] },
      wanted && urgent?.filter === true,
    ),
  }
}

function useCount(collection: Collection, search: Search, applies: boolean): number | undefined {
  return useSearchPage(collection.id, { ...search, limit: 1 }, applies && collection.due !== undefined).data?.total
}
