import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useApi, useNode, useRights } from '../../../base/api/queries'
import { dotted } from '../../../base/format/text'
import { type DuplicatePerson, duplicatesCalls } from './calls'

/** Whether this officer can look for duplicates, and whether she can decide on them. A province does neither. */
export function useDuplicateRights() {
  const { may, known } = useRights()
  const node = useNode().data
  const reads = node !== undefined && node.role !== 'province' && may('read')
  return { known: known && node !== undefined, reads, decides: reads && may('write') && !node.read_only }
}

/** The pairs, with their `total` and their counts `by_hamlet`. A hamlet's code narrows the pairs and the total. */
export function useDuplicates(among: 'residents' | 'everybody', hamlet = '') {
  const api = useApi(duplicatesCalls)
  const { reads } = useDuplicateRights()
  return useQuery({
    queryKey: ['records', 'duplicates', 'pairs', among, hamlet],
    queryFn: () => api.duplicates({ hamlet, residents: among === 'residents' }),
    enabled: reads,
  })
}

/** The office's decisions, or those about the person of one record. */
export function useDecisions(of = '') {
  const api = useApi(duplicatesCalls)
  const { reads } = useDuplicateRights()
  return useQuery({
    queryKey: ['records', 'duplicates', 'decisions', of],
    queryFn: () => api.duplicateDecisions(of),
    enabled: reads,
  })
}

/** The ids of a register's records that were merged into another. Only residents are. */
export function useMergedRecords(collection: string): string[] {
  const api = useApi(duplicatesCalls)
  const enabled = collection === 'residents'
  const { data } = useQuery({ queryKey: ['records', 'duplicates', 'residents'], queryFn: api.mergedResidents, enabled })
  return enabled ? (data?.ids ?? []) : []
}

/** Saves or takes back a decision. Counts and lists then change on every page, so everything is read again. */
export function useDecide<Input>(send: (input: Input) => Promise<unknown>, onSuccess: (input: Input) => void) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (input: Input) => send(input),
    onSuccess: (_, input) => onSuccess(input),
    onSettled: () => void client.invalidateQueries(),
  })
}

/** The collection and the id in a reference. */
export function partsOf({ ref }: DuplicatePerson): [string, string] {
  const [collection = '', id = ''] = ref.split('/')
  return [collection, id]
}

export const about = ({ born, place }: DuplicatePerson) => dotted(born.slice(0, 4), place)
