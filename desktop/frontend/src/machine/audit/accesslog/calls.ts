// The access log.
import { at, type Schemas, type Transport } from '../../../base/api/calls'
import type { operations } from '../../../base/api/schema'

export type AccessLine = Schemas['AccessLine']
export type AccessQuery = NonNullable<operations['access-log']['parameters']['query']>

export const accessLogCalls = ({ client, run }: Transport) => ({
  accessLog: (query: AccessQuery) =>
    run(client.GET('/api/v0/access', { params: { query: { ...query, codes: true } } })),
  checkAccessLog: () => run(client.GET('/api/v0/access/check')),
  readers: (c: string, id: string) => run(client.GET('/api/v0/collections/{c}/records/{id}/readers', at({ c, id }))),
})
