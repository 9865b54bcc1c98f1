// The keys begin with "office", so that live updates read them again when a commune reports.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { definitionsCalls } from './calls'

export const definitionsKey = ['office', 'definitions']

export function useDefinitions() {
  const api = useApi(definitionsCalls)
  return useQuery({ queryKey: definitionsKey, queryFn: api.definitions })
}

export function useDefinition(id: string) {
  const api = useApi(definitionsCalls)
  return useQuery({ queryKey: [...definitionsKey, id], queryFn: () => api.definition(id) })
}

export function useCommunesBehind(id: string) {
  const api = useApi(definitionsCalls)
  return useQuery({ queryKey: [...definitionsKey, id, 'behind'], queryFn: () => api.communesBehind(id) })
}

export function usePendingRegisters() {
  const api = useApi(definitionsCalls)
  return useQuery({ queryKey: ['office', 'pending-registers'], queryFn: api.pendingRegisters })
}
