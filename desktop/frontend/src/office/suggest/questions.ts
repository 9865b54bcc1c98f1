// A leader's question, as the node reads it.
import { useQuery } from '@tanstack/react-query'
import { useApi, useAtProvince } from '../../base/api/queries'
import { useAtCentre } from '../../feature/network/level'
import { suggestCalls } from './calls'

/** While the next answer is awaited, it keeps the last one and is `stale`. */
export function useAnswer(question: string, enabled: boolean) {
  const api = useApi(suggestCalls)
  const query = useQuery({
    queryKey: ['kpis', 'question', question],
    queryFn: ({ signal }) => api.question(question, signal),
    enabled,
    placeholderData: (last) => last,
  })
  const all = enabled ? query.data?.readings : undefined
  return {
    arrived: all !== undefined || query.isError,
    stale: enabled && (query.isPlaceholderData || query.isPending),
    error: query.error,
    readings: all?.filter(({ refusal }) => refusal === undefined) ?? [],
    refusal: all?.find(({ refusal }) => refusal !== undefined)?.suggested.why,
  }
}

/** Questions are in Vietnamese, whatever the page's language. */
export function useExampleQuestion(): string {
  const atProvince = useAtProvince()
  if (useAtCentre()) return 'Tỉnh nào nhiều hồ sơ quá hạn nhất?'
  return atProvince ? 'Xã nào nhiều hồ sơ quá hạn nhất?' : 'Lĩnh vực nào nhiều hồ sơ quá hạn nhất?'
}
