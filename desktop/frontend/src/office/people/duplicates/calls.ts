// People who may be recorded twice, and officers' decisions on them.
import type { Schemas, Transport } from '../../../base/api/calls'

export type DuplicatePerson = Schemas['DuplicatePerson']
export type DuplicatePair = Schemas['DuplicatePair']
export type DuplicateFact = Schemas['DuplicateFact']
export type DuplicateComparison = Schemas['DuplicateComparison']
export type DuplicateDecision = Schemas['DuplicateDecision']
export type DuplicateVerdict = Schemas['DuplicateVerdict']

export const duplicatesCalls = ({ client, run }: Transport) => ({
  duplicates: (query: { hamlet: string; residents: boolean }) =>
    run(client.GET('/api/v0/duplicates', { params: { query } })),
  compareDuplicates: (a: string, b: string) =>
    run(client.GET('/api/v0/duplicates/comparison', { params: { query: { a, b } } })),
  duplicateDecisions: (of: string) => run(client.GET('/api/v0/duplicates/decisions', { params: { query: { of } } })),
  decideDuplicate: (body: DuplicateVerdict) => run(client.POST('/api/v0/duplicates/decisions', { body })),
  undoDuplicateDecision: (id: string) =>
    run(client.DELETE('/api/v0/duplicates/decisions/{id}', { params: { path: { id } } })),
  mergedResidents: () => run(client.GET('/api/v0/duplicates/residents')),
})
