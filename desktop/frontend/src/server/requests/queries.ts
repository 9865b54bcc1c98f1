import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { followedMs } from '../../base/api/changes'
import type { Api } from '../../base/api/client'
import { useApi, useNode } from '../../base/api/queries'
import { asksCalls } from './calls'

/** Whether this is an office's machine. */
export function useInOffice(): boolean {
  const node = useNode().data
  return node !== undefined && node.role !== 'province'
}

/** Keys under "records" are read again whenever the node's records change. */
export const officeAsksQuery = (api: Api) => ({
  queryKey: ['records', 'asks'],
  queryFn: api.with(asksCalls).officeAsks,
  staleTime: followedMs,
})

export function useOfficeAsks() {
  return useQuery({ ...officeAsksQuery(useApi()), enabled: useInOffice() })
}

export function useProvinceAsks(commune = '') {
  const api = useApi(asksCalls)
  return useQuery({ queryKey: ['records', 'asks', 'of', commune], queryFn: () => api.provinceAsks(commune) })
}

const lookMs = 20_000

/** For what stays open all day: a province's records change too often to follow each change. */
export function useWaitingAsks(enabled = true) {
  const api = useApi(asksCalls)
  const { data } = useQuery({
    queryKey: ['asks'],
    queryFn: () => api.provinceAsks(''),
    refetchInterval: lookMs,
    staleTime: 0,
    enabled,
  })
  return {
    asks: data?.asks.filter(({ open }) => open) ?? [],
    helps: data?.helps.filter(({ answer }) => answer === '') ?? [],
  }
}

/** Sends something, and reads again what it changes. */
export function useSend<T = void, R = unknown>(send: (what: T) => Promise<R>, onSent?: (answer: R) => void) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: send,
    onSuccess: (answer) => onSent?.(answer),
    onSettled: () => Promise.all(['records', 'asks'].map((key) => client.invalidateQueries({ queryKey: [key] }))),
  })
}
