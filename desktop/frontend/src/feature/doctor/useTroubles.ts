import { useQuery } from '@tanstack/react-query'
import { readsSettings } from '../../base/api/changes'
import { useApi } from '../../base/api/queries'
import { useSeesOnlyFigures } from '../../base/api/seat'
import { diagnosticsCalls } from './calls'

const refetchInterval = 30_000

/** This machine's troubles that deserve an alert, the most urgent first. The node declares and words them. */
export function useTroubles() {
  const api = useApi(diagnosticsCalls)
  return useQuery({
    // Under 'node', it would be read again after every save.
    queryKey: ['office', 'troubles'],
    ...readsSettings,
    queryFn: api.nodeStatus,
    select: ({ troubles }) => (troubles ?? []).filter(({ alert }) => alert !== 'none'),
    enabled: !useSeesOnlyFigures(),
    refetchInterval,
  })
}
