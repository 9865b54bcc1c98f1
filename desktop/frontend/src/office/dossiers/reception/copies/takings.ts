// What a book took on one day, as the cash counts it. That includes the day's refunds for earlier entries.
import { useQuery } from '@tanstack/react-query'
import { useApi, useNode } from '../../../../base/api/queries'
import type { Rec } from '../../../../base/api/types'
import { cashCalls } from '../../cash/calls'

/** Only an office keeps cash. Elsewhere the total is that of the rows. It is undefined until it is known. */
export function useTakings(book: string, day: string, rows: Rec[]) {
  const api = useApi(cashCalls)
  const keepsCash = Boolean(useNode().data?.commune)
  const { data, error } = useQuery({
    queryKey: ['records', book, 'takings', day],
    queryFn: () => api.cash(day, day),
    enabled: keepsCash,
  })
  const byRecord = new Map<string, number>()
  for (const { collection, id, amount } of data?.payments ?? [])
    if (collection === book) byRecord.set(id, (byRecord.get(id) ?? 0) + amount)
  const ofRow = (row: Rec) => byRecord.get(row.id) ?? row.paid ?? 0
  const added = (amounts: number[]) => amounts.reduce((sum, amount) => sum + amount, 0)
  return {
    error,
    ofRow,
    total: keepsCash ? data && added([...byRecord.values()]) : added(rows.map(ofRow)),
    ofOtherDays: added([...byRecord].filter(([id]) => !rows.some((row) => row.id === id)).map(([, amount]) => amount)),
    officers: (data?.takings ?? [])
      .map(({ officer, by_collection: amounts }) => ({ officer, fee: amounts[book] ?? 0 }))
      .filter(({ fee }) => fee !== 0)
      .sort((a, b) => b.fee - a.fee),
  }
}
