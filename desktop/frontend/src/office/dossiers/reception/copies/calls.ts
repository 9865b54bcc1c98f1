// The count of a book of certification.
import { at, type Transport, type Schemas } from '../../../../base/api/calls'

export type NextCopy = Schemas['Next']

export const copiesCalls = ({ client, run }: Transport) => ({
  nextCopy: (c: string, day?: string) =>
    run(
      client.GET('/api/v0/collections/{c}/next', { params: { path: { c }, query: day === undefined ? {} : { day } } }),
    ),
  countOn: (c: string, next: number) =>
    run(client.PUT('/api/v0/collections/{c}/next', { ...at({ c }), body: { next } })),
})
