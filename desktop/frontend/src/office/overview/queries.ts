import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { navigate, useSearch } from 'wouter/use-browser-location'
import { readsRegisters } from '../../base/api/changes'
import type { Api } from '../../base/api/client'
import { asProblem } from '../../base/api/problem'
import { useApi } from '../../base/api/queries'
import { splits, type Question, overviewCalls } from './calls'

type FigureApi = Api & ReturnType<typeof overviewCalls>

const readsSteps = readsRegisters(({ due, moves }) => due !== undefined || moves.length > 0)

/** Reads again after every change, and every minute, since time alone moves figures. */
export function useFigures<T>(
  key: unknown[],
  read: (api: FigureApi) => Promise<T>,
  enabled = true,
  reads?: typeof readsSteps,
) {
  const api = useApi(overviewCalls)
  return useQuery({
    queryKey: ['kpis', ...key],
    queryFn: () => read(api),
    enabled,
    ...reads,
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) =>
      state.error !== null && asProblem(state.error).code === 'unavailable' ? 2_000 : 60_000,
  })
}

export const useLeaderRows = (of: 'overdue' | 'urgent' | 'approvals', limit: number, enabled = true) =>
  useFigures([of, limit], (api) => api.leaderRows(of, limit), enabled, readsSteps)

/** What a leader's pages open with: this month or, in its first ten days, the last 30 days. */
export const recent: Question = { period: 'recent' }

/** Changes what a page asks. An empty text takes a part away. */
export type Ask = (change: Partial<Record<keyof Question | 'set', string>>) => void

const given = (parts: Record<string, string | undefined>) =>
  Object.entries(parts).filter((part): part is [string, string] => Boolean(part[1]))

export function withQuery(path: string, parts: Record<string, string | undefined>): string {
  const query = new URLSearchParams(given(parts)).toString()
  return query === '' ? path : `${path}?${query}`
}

/** The page's question lives in its address, so that Back returns to it. */
export function useQuestion(): { question: Question; set: string | undefined; ask: Ask } {
  const parts: Record<string, string | undefined> = Object.fromEntries(new URLSearchParams(useSearch()))
  const by = splits.find((known) => known === parts.by)
  return {
    question: Object.fromEntries(given({ period: parts.period, commune: parts.commune, by, key: by && parts.key })),
    set: parts.set,
    ask: (change) => navigate(withQuery(location.pathname, { ...parts, ...change }), { replace: true }),
  }
}
