// The settings as the node applies them. The page only words them, and never works out which one wins.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import type { Collection, Values } from '../../base/api/types'
import { useNow } from '../../base/api/useNow'
import { readDay } from '../../base/format/time'
import type { Draft } from '../../base/schema/draft'
import { findField } from '../../base/schema/fields'
import { rulesCalls, type Setting, type SettingValue } from './calls'

export function useInForce(enabled = true) {
  const api = useApi(rulesCalls)
  return useQuery({ queryKey: ['records', 'inForce'], queryFn: api.inForce, select: (all) => all.settings, enabled })
}

/**
 * What a change begins with. One that replaces the whole setting has to repeat the values that stay, as they are on
 * its first day. Without a `day`, that is today.
 */
export function unchanged(collection: Collection, settings: Setting[] | undefined, day = ''): Values {
  if (settings === undefined) return {}
  const { whole = false, values = [], periods = [] } = settings.find(({ register }) => register === collection.id) ?? {}
  const byField = (some: SettingValue[]) => Object.fromEntries(some.map(({ field, value }) => [field, value]))
  const period = periods.findLast(({ from }) => from <= day) ?? periods[0]
  if (whole) return day === '' || period === undefined ? byField(values) : (period.values as Values)
  if (collection.single === true && values.length > 0)
    return byField(values.filter(({ field }) => findField(collection, field)?.required))
  // Office hours begin as the built-in week while that applies.
  const isBuiltIn = collection.defaults?.length === 1 && values.every(({ by }) => by === 'default')
  return isBuiltIn ? (collection.defaults?.[0] as Values) : {}
}

/** Returns `unchanged` for a form, by the first day that is typed there. */
export function useUnchanged(collection: Collection, settings: Setting[] | undefined): (edits: Draft) => Values {
  const now = useNow() ?? 0
  return (edits) => unchanged(collection, settings, readDay(edits['TuNgay'] ?? '', now) ?? '')
}
