// Citizens' requests, orders to erase, and the report on a lost machine.
import type { Schemas, Transport } from '../base/api/calls'

export type RecordSummary = Schemas['RecordSummary']
export type Candidate = Schemas['Candidate']
export type Candidates = Schemas['Candidates']
export type ErasurePlan = Schemas['ErasurePlan']
export type ErasureOverview = Schemas['ErasureOverview']
export type DisclosedRecord = Schemas['DisclosedRecord']
export type LostMachineReport = Schemas['LostMachineReport']

const person = '/api/v0/collections/{c}/records/{id}/person'

export const privacyCalls = ({ client, run }: Transport) => ({
  erasures: () => run(client.GET('/api/v0/erasures')),
  searchErasure: (text: string) => run(client.POST('/api/v0/erasures/search', { body: { text } })),
  planErasure: (records: string[]) => run(client.POST('/api/v0/erasures/plan', { body: { records } })),
  erase: (body: Schemas['ErasureOrder']) => run(client.POST('/api/v0/erasures', { body })),
  dismissErasureRequest: (id: string) =>
    run(client.DELETE('/api/v0/erasures/requests/{id}', { params: { path: { id } } })),
  lostMachineReport: (id: string) => run(client.GET('/api/v0/machines/{id}/holdings', { params: { path: { id } } })),
  personHoldings: (c: string, id: string) => run(client.GET(`${person}/holdings`, { params: { path: { c, id } } })),
  personExtract: (c: string, id: string, records: string[]) =>
    run(client.POST(`${person}/extract`, { params: { path: { c, id } }, body: { records } })),
  requestErasure: (c: string, id: string, records: string[]) =>
    run(client.POST(`${person}/erasure-request`, { params: { path: { c, id } }, body: { records } })),
})
