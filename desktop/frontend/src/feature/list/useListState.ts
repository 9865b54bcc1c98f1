// A list's state. Its filters outlast a reload in the tab's storage, since an address ends up in histories and logs.
import { useEffect, useMemo } from 'react'
import { readLastOfficer } from '../../base/api/session'
import type { Collection } from '../../base/api/types'
import { firstState, type ListState } from '../../base/schema/search'
import { useListMemory } from './memory'

const storageKey = (collection: string) => `vungxa.list.${readLastOfficer()}.${collection}`

/** The browser stores nothing that may name a citizen: neither the search's words, nor a value of a free text. */
function storable({ fields }: Collection, state: ListState): Partial<ListState> {
  const { tab, commune, view, whose, quick, tick, deleted, sort } = state
  const mayName = (name: string) =>
    fields.some((field) => field.name === name && field.list === null && ['text', 'list'].includes(field.type))
  const conditions = Object.entries(state.conditions).filter(([name, { empty }]) => empty === true || !mayName(name))
  return { tab, commune, view, whose, quick, tick, deleted, sort, conditions: Object.fromEntries(conditions) }
}

function beforeReload(collection: string): ListState {
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  const stored = load?.type === 'reload' ? sessionStorage.getItem(storageKey(collection)) : null
  return { ...firstState(), ...(JSON.parse(stored ?? '{}') as Partial<ListState>) }
}

/**
 * The list's state, and a setter. Any change but of the page goes back to the first page. The selection survives a
 * search, so that rows can be gathered name by name. Other conditions clear it.
 */
export function useListState(collection: Collection) {
  const { lists, remember } = useListMemory()
  const first = useMemo(() => beforeReload(collection.id), [collection.id])
  const state = lists[collection.id] ?? first
  const stored = JSON.stringify(storable(collection, state))
  useEffect(() => sessionStorage.setItem(storageKey(collection.id), stored), [collection.id, stored])
  const set = (change: Partial<ListState>) =>
    remember(collection.id, {
      ...state,
      cursors: [],
      selected: 'cursors' in change || 'sort' in change || 'text' in change ? state.selected : [],
      understood: 'cursors' in change ? state.understood : undefined,
      ...change,
    })
  return {
    state,
    set,
    select: (selected: string[]) => remember(collection.id, { ...state, selected }),
    reset: () => remember(collection.id, { ...firstState(), sort: state.sort, view: state.view }),
  }
}
