// The one list of what an office lacks: the node's items, and while the office is new, the lists that it has to fill.
import { useQuery } from '@tanstack/react-query'
import { useApi, useAtProvince, useRights, useSearchPage } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { fillableLists, type FillableList } from '../../../feature/fields/FillList'
import { receives } from '../../../office/dossiers/reception/state'
import { protectionCalls } from './calls'

/** An office with so many dossiers has chosen to do without the lists that are still empty. */
const atWork = 20

export function useChecklist(enabled = true) {
  return useQuery({ queryKey: ['office', 'checklist'], queryFn: useApi(protectionCalls).checklist, enabled })
}

/** There are none unless an administrator looks at a new office. */
export function useFirstEntries(schema: Schema): { id: 'office' | FillableList; done: boolean }[] {
  const register = schema.collections.find(receives)?.id ?? ''
  const manages = useRights().may('manage')
  const applies = !useAtProvince() && manages && register !== ''
  const isNew = (useSearchPage(register, { limit: 1 }, applies).data?.total ?? atWork) < atWork && applies
  const offices = useSearchPage('office', { limit: 1 }, isNew).data?.total
  if (!isNew || offices === undefined) return []
  return [
    { id: 'office', done: offices > 0 },
    ...fillableLists.map((id) => ({ id, done: schema.code_lists[id]?.items.length !== 0 })),
  ]
}

/** Whether all that the checklist requires is done, and a new office has filled its lists. Null until that is known. */
export function useIsSetUp(schema: Schema): boolean | null {
  const { data, isPending } = useChecklist()
  const entries = useFirstEntries(schema)
  if (isPending) return null
  const required = data?.items.filter(({ optional }) => optional !== true)
  return required !== undefined && [...required, ...entries].every(({ done }) => done)
}
