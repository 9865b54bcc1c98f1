// What the first script needs of directives. The other calls load with their pages.
import { useQuery } from '@tanstack/react-query'
import type { Transport } from '../../base/api/calls'
import { readsRegisters } from '../../base/api/changes'
import { useApi, useNode, useRights } from '../../base/api/queries'

export const ofProvince = 'province_directives'

export const awaitedCalls = ({ client, run }: Transport) => ({
  awaitedDirectives: () => run(client.GET('/api/v0/awaited-directives')),
})

/** The province's directives that await an answer, for anybody who may give it. */
export function useAwaitedDirectives() {
  const node = useNode().data
  const mayAnswer = useRights().may('write') && node?.role !== 'province' && Boolean(node?.province)
  return useQuery({
    queryKey: ['kpis', 'awaited'],
    queryFn: useApi(awaitedCalls).awaitedDirectives,
    enabled: mayAnswer,
    ...readsRegisters(({ id }) => id === ofProvince),
  })
}
