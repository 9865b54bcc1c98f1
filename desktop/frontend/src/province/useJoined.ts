import { useQuery } from '@tanstack/react-query'
import { useApi } from '../api/queries'

/** The communes that the province can write to. */
export function useJoined(enabled = true) {
  const api = useApi()
  return useQuery({ queryKey: ['joined'], queryFn: api.joinedCommunes, enabled })
}
