// What the counter looks up: procedures, due dates and people.
import { at, until, type Transport, type Schemas } from '../../../base/api/calls'
import type { PersonOf, Values } from '../../../base/api/types'

export type Preview = Schemas['Preview']
export type ProcedureFound = Schemas['FoundProcedure']
export type DueAnswer = Schemas['Due']

export const receptionCalls = ({ client, run }: Transport) => ({
  preview: (c: string, values: Values) =>
    run(client.POST('/api/v0/collections/{c}/preview', { ...at({ c }), body: { values } })),
  procedures: (q: string, signal?: AbortSignal) =>
    run(client.POST('/api/v0/procedures/search', { body: { q }, ...until(signal) })),
  procedure: (code: string) => run(client.GET('/api/v0/procedures/{code}', at({ code }))),
  due: (body: { procedure: string; received_ms: number; term?: number }) => run(client.POST('/api/v0/due', { body })),
  people: (q: string, signal?: AbortSignal) =>
    run(client.POST('/api/v0/people/search', { body: { q }, ...until(signal) })),
  personOf: (c: string, id: string) =>
    run<PersonOf>(client.GET('/api/v0/collections/{c}/records/{id}/person', at({ c, id }))),
})
