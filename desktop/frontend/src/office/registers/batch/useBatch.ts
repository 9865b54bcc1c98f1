// A batch from its preview to its taking back. The node decides about each row.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { newKey } from '../../../base/api/idempotency'
import { useApi } from '../../../base/api/queries'
import { maxBatch, type BatchOutcome, type BatchRequest, type BatchRow, batchCalls } from './calls'

/** What a batch did, and what taking it back did. `to` is the name of the officer who was given the work. */
export type BatchResult = { to: string | undefined; rows: BatchOutcome[]; undone?: BatchOutcome[] }

export const accepted = (rows: BatchOutcome[]) => rows.filter(({ refused }) => refused === undefined)
export const refusedOf = (rows: BatchOutcome[]) => rows.filter(({ refused }) => refused !== undefined)

const toRow = ({ name: _name, refused: _refused, ...row }: BatchOutcome): BatchRow => row

/** An officer may hold more work than one batch takes. */
async function inParts(rows: BatchRow[], send: (part: BatchRow[], at: number) => Promise<{ rows: BatchOutcome[] }>) {
  const outcomes: BatchOutcome[] = []
  for (let at = 0; at < rows.length; at += maxBatch)
    outcomes.push(...(await send(rows.slice(at, at + maxBatch), at)).rows)
  return outcomes
}

function useReadAgain() {
  const client = useQueryClient()
  return () => {
    for (const key of ['records', 'kpis', 'node', 'inbox']) void client.invalidateQueries({ queryKey: [key] })
  }
}

export function useAssignees(enabled: boolean) {
  const api = useApi(batchCalls)
  return useQuery({ queryKey: ['office', 'assignees'], queryFn: api.assignees, enabled })
}

/**
 * Previews a request, and runs exactly the rows that the preview accepted. The preview isn't read again by itself, so
 * a row that changes meanwhile is refused. Its key lets a run whose answer was lost be repeated.
 */
export function useBatch(request: BatchRequest | null, to: string | undefined, onDone: (result: BatchResult) => void) {
  const api = useApi(batchCalls)
  const preview = useQuery({
    queryKey: ['batch', request],
    queryFn: async () => ({
      key: newKey(),
      rows: request === null ? [] : await inParts(request.rows, (rows) => api.previewBatch({ ...request, rows })),
    }),
    staleTime: Infinity,
    gcTime: 0,
  })
  const run = useMutation({
    mutationFn: async () => {
      if (request === null || preview.data === undefined) return []
      const { key, rows: planned } = preview.data
      const send = (rows: BatchRow[], at: number) => api.runBatch({ ...request, rows }, `${key}-${at}`)
      return [...(await inParts(accepted(planned).map(toRow), send)), ...refusedOf(planned)]
    },
    onSuccess: (rows) => onDone({ to, rows }),
    onSettled: useReadAgain(),
  })
  return { planned: preview.data?.rows, error: preview.error ?? run.error, run }
}

export function useUndo(result: BatchResult, onDone: (result: BatchResult) => void) {
  const api = useApi(batchCalls)
  const [key] = useState(newKey)
  return useMutation({
    mutationFn: () => inParts(accepted(result.rows).map(toRow), (rows, at) => api.takeBackBatch(rows, `${key}-${at}`)),
    onSuccess: (undone) =>
      // A restricted record that the officer has passed on is no longer named to her, but she has seen its name.
      onDone({
        ...result,
        undone: undone.map((row) => ({
          ...row,
          name: row.name || (result.rows.find(({ id }) => id === row.id)?.name ?? ''),
        })),
      }),
    onSettled: useReadAgain(),
  })
}
