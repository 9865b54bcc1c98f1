import { useQuery } from '@tanstack/react-query'
import { useApi } from '../api/queries'

/** The communes that the province can write to. */
export function useJoined(enabled = true) {
  const api = useApi()
  return useQuery({ queryKey: ['joined'], queryFn: api.joinedCommunes, enabled })
}

/** Names a joined commune by its code. */
export function useCommuneName(): (code: string) => string {
  const names = new Map(useJoined().data?.map(({ code, name }) => [code, name]))
  return (code) => names.get(code) ?? code
}
