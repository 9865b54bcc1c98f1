import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { signInCalls } from './calls'

export function useRules() {
  return useQuery({ queryKey: ['office', 'signInRules'], queryFn: useApi(signInCalls).signInRules })
}
