// The warnings and the fee that follow from a dossier's values. The node works them out, by the rules that it also
// applies to imports.
import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import type { Values } from '../../../base/api/types'
import { type Preview, receptionCalls } from './calls'

const pauseMs = 400

export function usePreview(collection: string, values: Values, enabled = true): Preview | undefined {
  return usePreviewState(collection, values, enabled).preview
}

/** While values change, the last answer stays. `answeredFor` has the values that it is about. */
export function usePreviewState(collection: string, values: Values, enabled: boolean) {
  const api = useApi(receptionCalls)
  const [settled] = useDebouncedValue(JSON.stringify(values), pauseMs)
  const { data, isError } = useQuery({
    queryKey: ['preview', collection, settled],
    queryFn: async () => {
      const asked = JSON.parse(settled) as Values
      return { asked, preview: await api.preview(collection, asked) }
    },
    enabled,
    placeholderData: keepPreviousData,
    gcTime: 0,
  })
  return { preview: enabled ? data?.preview : undefined, answeredFor: data?.asked, failed: isError }
}
