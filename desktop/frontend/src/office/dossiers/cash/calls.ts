// The cash book and refunds.
import { at, type Transport, type Schemas } from '../../../base/api/calls'
import type { Rec } from '../../../base/api/types'

export type Cash = Schemas['Cash']

export const cashCalls = ({ client, run }: Transport) => ({
  recordCash: (c: string, id: string) => run(client.GET('/api/v0/collections/{c}/records/{id}/cash', at({ c, id }))),
  refund: (c: string, id: string, body: { version: string; reason: string; amount?: number; cancels?: string }) =>
    run<Rec>(client.POST('/api/v0/collections/{c}/records/{id}/refunds', { ...at({ c, id }), body })),
  cash: (from: string, to: string) => run(client.GET('/api/v0/cash', { params: { query: { from, to } } })),
})
