import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useApi, useRights } from '../../base/api/queries'
import type { Office } from '../../base/api/types'
import { useAtCentre } from '../../feature/network/level'
import { unprotectedMachines } from '../../machine/keys/protection/offices'
import { provinceCalls } from '../province/calls'
import { watchCalls } from './calls'

/** How the offices are changes by the minute at most. */
const lookMs = 20_000

export function needsHand({ attention }: Office): boolean {
  return attention?.some(({ gravity }) => gravity !== 'advisory') === true
}

export function useOffices(enabled = true) {
  const api = useApi(watchCalls)
  return useQuery({ queryKey: ['offices'], queryFn: api.offices, refetchInterval: lookMs, enabled })
}

/** It is read for the province's own advice. That about a commune is in the commune's list. */
export function useAdvice() {
  const api = useApi(watchCalls)
  return useQuery({
    queryKey: ['offices', 'advice'],
    queryFn: async () => (await api.provinceAdvice()).items,
    refetchInterval: 3 * lookMs,
    staleTime: 0,
    enabled: !useAtCentre(),
  })
}

/** All of the province's communes, whether they have joined or not. */
export function useCommunes() {
  const api = useApi(provinceCalls)
  const enabled = useRights().may('manage')
  return useQuery({ queryKey: ['province'], queryFn: api.province, refetchInterval: 30_000, enabled })
}

/** The steps are read again as soon as the offices show progress, so that the page's counts agree. */
export function useNextSteps(offices: Office[]) {
  const api = useApi(watchCalls)
  const progress = offices.map((office) => [office.code, unprotectedMachines(office), office.backup_warning])
  return useQuery({
    queryKey: ['offices', 'nextSteps', progress],
    queryFn: api.nextSteps,
    placeholderData: keepPreviousData,
    refetchInterval: 3 * lookMs,
    enabled: !useAtCentre(),
  })
}

/** A change after which the offices are read again. */
export function useChange<In, Out>(change: (input: In) => Promise<Out>) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (input: In) => change(input),
    onSuccess: () => client.invalidateQueries({ queryKey: ['offices'] }),
  })
}
