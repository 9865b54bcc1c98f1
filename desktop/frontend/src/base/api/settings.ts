// What both a settings page and its mark in the menu read. The page reads it again whenever the node's records change.
import { useQuery } from '@tanstack/react-query'
import { useApi, useNode } from './queries'
import { officeDay } from '../format/time'
import type { Calls } from './calls'

/** Today in office time, such as "2026-11-23". Empty until the node has answered. */
export function useOfficeDay(): string {
  const now = useNode().data?.now_ms
  return now === undefined ? '' : officeDay(now)
}

export const useThisYear = () => Number(useOfficeDay().slice(0, 4))

/** Reads one of a folder's calls that takes no arguments. Invalidating the key "office" reads it again. */
export function useSetting<Name extends string, Group extends Record<Name, () => Promise<unknown>>>(
  calls: Calls<Group>,
  name: Name,
  refetchInterval?: number,
) {
  const group: Group = useApi().with(calls)
  return useQuery({
    queryKey: ['office', name],
    queryFn: () => group[name]() as Promise<Awaited<ReturnType<Group[Name]>>>,
    ...(refetchInterval === undefined ? {} : { refetchInterval }),
  })
}
