// The copies of a day or a month, all of them: they are added up and printed.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useApi } from '../../../../base/api/queries'
import type { Api } from '../../../../base/api/client'
import type { Collection, Rec, Search } from '../../../../base/api/types'
import { dayMs, plusDays } from '../../../../base/format/time'
import { gather } from '../../../exports/gather'
import type { CopiesFields } from './count'

const pageLimit = 200

/** Days of the office's calendar, "2026-12-23", both with their whole day. */
export type Span = { from: string; to: string }

export function monthOf(day: string): Span {
  const next = new Date(Date.parse(`${day.slice(0, 7)}-28`) + 4 * dayMs).toISOString().slice(0, 7)
  return { from: `${day.slice(0, 7)}-01`, to: plusDays(`${next}-01`, -1) }
}

const edge = (day: string, passedMs: number) => new Date(Date.parse(`${day}T00:00:00+07:00`) + passedMs).toISOString()

/** Newest first. */
async function readSpan(
  api: Api,
  collection: Collection,
  fields: CopiesFields,
  span: Span,
  signal?: AbortSignal,
): Promise<Rec[]> {
  const search: Search = {
    filters: [
      { field: fields.at, op: 'from', value: edge(span.from, 0) },
      { field: fields.at, op: 'to', value: edge(span.to, dayMs - 1) },
    ],
    sort: { field: fields.at, desc: true },
    limit: pageLimit,
  }
  const read = (cursor?: string) =>
    api.search(collection.id, cursor === undefined ? search : { ...search, cursor }, signal)
  return (await gather(read, Infinity)).items
}

export function useDay(collection: Collection, fields: CopiesFields, day: string | null) {
  const api = useApi()
  return useQuery({
    queryKey: ['records', collection.id, 'day', day],
    queryFn: ({ signal }) => readSpan(api, collection, fields, { from: day ?? '', to: day ?? '' }, signal),
    enabled: day !== null,
    placeholderData: keepPreviousData,
  })
}
