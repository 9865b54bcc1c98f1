// Settings that apply from a day on, such as fees and wordings.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import type { Schema, Values } from '../../../base/api/types'

/** The newest row of a register of settings that has begun by a day, or else its default. */
export function useDated(schema: Schema, id: string, day: string) {
  const api = useApi()
  return useQuery({
    queryKey: ['records', id, 'on', day],
    queryFn: async (): Promise<Values> => {
      const collection = schema.collections.find((known) => known.id === id)
      if (collection === undefined) return {}
      const { items } = await api.search(id, {
        filters: [{ field: 'TuNgay', op: 'to', value: day }],
        sort: { field: 'TuNgay', desc: true },
        limit: 20,
      })
      // Of several rows for one day, the one that was saved last applies.
      const [newest] = items
        .filter(({ values }) => values.TuNgay === items[0]?.values.TuNgay)
        .sort((a, b) => b.created_ms - a.created_ms)
      return newest?.values ?? (collection.defaults?.[0] as Values | undefined) ?? {}
    },
  })
}
