import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { networkCalls } from './calls'

/** The communes that the province can write to. */
export function useJoined(enabled = true) {
  const api = useApi(networkCalls)
  return useQuery({ queryKey: ['joined'], queryFn: api.joinedCommunes, enabled })
}

/** Today's communes. The offices of merged ones count as their successor, which may have no office of its own yet. */
export function useSuccessors(enabled = true): { code: string; name: string }[] {
  const offices = useJoined(enabled).data ?? []
  const names = new Map(offices.map((o) => [o.successor ?? o.code, o.successor_name ?? o.name]))
  return [...names].map(([code, name]) => ({ code, name }))
}

/** Names a joined commune by its code. */
export function useCommuneName(): (code: string) => string {
  const names = new Map(useJoined().data?.map(({ code, name }) => [code, name]))
  return (code) => names.get(code) ?? code
}
