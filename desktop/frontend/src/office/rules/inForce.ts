// The settings as the node applies them. The page only words them, and never works out which one wins.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import type { Collection, Values } from '../../base/api/types'
import { rulesCalls, type Setting } from './calls'

export function useInForce(enabled = true) {
  const api = useApi(rulesCalls)
  return useQuery({ queryKey: ['records', 'inForce'], queryFn: api.inForce, select: (all) => all.settings, enabled })
}

/** What a change begins with. One that replaces the whole setting has to repeat the values that stay. */
export function unchanged(collection: Collection, settings: Setting[] | undefined): Values {
  const setting = settings?.find(({ register }) => register === collection.id)
  if (setting?.whole === true) return Object.fromEntries(setting.values.map(({ field, value }) => [field, value]))
  // Office hours begin as the built-in week.
  return collection.defaults?.length === 1 ? (collection.defaults[0] as Values) : {}
}
