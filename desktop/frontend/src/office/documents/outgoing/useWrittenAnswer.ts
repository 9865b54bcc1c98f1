// The answer that a written reply has given already, so that closing its petition or letter needs no typing again.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import type { Rec, Schema } from '../../../base/api/types'
import { linksTo } from '../../../base/schema/fields'
import { answerIn, outgoing } from './proposals'

export const answerField = 'TraLoi'

/** It is empty if there is no such reply, and while that is read. */
export function useWrittenAnswer(schema: Schema, { collection, id }: Pick<Rec, 'collection' | 'id'>, asked: boolean) {
  const api = useApi()
  const field = linksTo(schema, collection).find((target) => target.collection.id === outgoing)?.name ?? ''
  const read = async () => {
    const [documents, origin] = await Promise.all([
      api.search(outgoing, { filters: [{ field, op: 'eq', value: id }] }),
      api.record(collection, id),
    ])
    return answerIn(documents.items, origin)
  }
  const queryKey = ['records', outgoing, 'answer', id]
  return useQuery({ queryKey, queryFn: read, enabled: asked && field !== '' }).data ?? ''
}
