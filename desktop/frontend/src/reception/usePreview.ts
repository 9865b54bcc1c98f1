// The warnings and the fee that follow from a dossier's values. The node works them out, by the rules that it also
// applies to imports.
import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useApi } from '../api/queries'
import type { Preview, Values } from '../api/types'

const pauseMs = 400

export function usePreview(collection: string, values: Values, enabled = true): Preview | undefined {
  const api = useApi()
  const [settled] = useDebouncedValue(JSON.stringify(values), pauseMs)
  const { data } = useQuery({
    queryKey: ['preview', collection, settled],
    queryFn: () => api.preview(collection, JSON.parse(settled) as Values),
    enabled,
    placeholderData: keepPreviousData,
    gcTime: 0,
  })
  return enabled ? data : undefined
}
