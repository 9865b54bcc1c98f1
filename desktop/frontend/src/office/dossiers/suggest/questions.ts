// A leader's question, as the node reads it.
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApart, useApi, useAtProvince } from '../../../base/api/queries'
import { useAtCentre } from '../../../feature/network/level'
import { suggestCalls } from './calls'

/** While the next answer is awaited, it keeps the last one and is `stale`. Another question forgets her filters. */
export function useAnswer(question: string, enabled: boolean) {
  const api = useApi(suggestCalls)
  const [choice, setChoice] = useState({ question, filters: {} })
  if (choice.question !== question) setChoice({ question, filters: {} })
  const filters: Record<string, string> = choice.question === question ? choice.filters : {}
  const query = useQuery({
    queryKey: ['kpis', 'question', question, filters],
    queryFn: ({ signal }) => api.question(question, filters, signal),
    enabled,
    placeholderData: (last) => last,
  })
  const all = enabled ? query.data?.readings : undefined
  return {
    arrived: all !== undefined || query.isError,
    stale: enabled && (query.isPlaceholderData || query.isPending),
    pending: query.isPlaceholderData ? filters : {},
    choose: (name: string, value: string) => setChoice({ question, filters: { ...filters, [name]: value } }),
    /** The first reading under her latest choice. If that fails, `error` says why. */
    latest: async () => (query.isPlaceholderData ? await query.refetch() : query).data?.readings[0],
    error: query.error,
    readings: all?.filter(({ refusal }) => refusal === undefined) ?? [],
    refusal: all?.find(({ refusal }) => refusal !== undefined)?.suggested.why,
  }
}

/** Questions are in Vietnamese, whatever the page's language. */
export function useExampleQuestion(): string {
  const atProvince = useAtProvince()
  const apart = useApart()
  if (useAtCentre()) return 'Tỉnh nào nhiều hồ sơ quá hạn nhất?'
  if (apart) return atProvince ? 'Xã nào nhiều nhiệm vụ quá hạn nhất?' : 'Có bao nhiêu nhiệm vụ quá hạn?'
  return atProvince ? 'Xã nào nhiều hồ sơ quá hạn nhất?' : 'Lĩnh vực nào nhiều hồ sơ quá hạn nhất?'
}
