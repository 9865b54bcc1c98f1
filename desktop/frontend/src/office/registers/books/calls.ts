// The yearly books of numbered registers.
import { at, type Schemas, type Transport } from '../../../base/api/calls'

export type YearBook = Schemas['YearBook']
export type YearEnd = Schemas['YearEnd']
export type BookDecision = Schemas['BookDecision']

export const booksCalls = ({ client, run }: Transport) => ({
  yearBook: (c: string, year: number, offset: number) =>
    run(client.GET('/api/v0/collections/{c}/books/{year}', { params: { path: { c, year }, query: { offset } } })),
  decideBook: (c: string, year: number, body: BookDecision) =>
    run(client.POST('/api/v0/collections/{c}/books/{year}', { ...at({ c, year }), body })),
  booksDue: () => run(client.GET('/api/v0/year-end')),
  yearEnd: (year: number) => run(client.GET('/api/v0/year-end/{year}', at({ year }))),
  closeBooks: (year: number, totals: Record<string, number>) =>
    run(client.POST('/api/v0/year-end/{year}', { ...at({ year }), body: { totals } })),
  bookLock: (c: string, id: string) => run(client.GET('/api/v0/collections/{c}/records/{id}/lock', at({ c, id }))),
  printBook: (c: string, year: number) =>
    run(client.POST('/api/v0/collections/{c}/books/{year}/print', at({ c, year }))),
  bookFolder: async (c: string, year: number) => {
    const call = client.POST('/api/v0/collections/{c}/books/{year}/folder', { ...at({ c, year }), parseAs: 'blob' })
    const file = await run<Blob>(call)
    const { headers } = (await call).response
    const name = headers.get('Content-Disposition')?.split('filename=')[1] ?? `${c}-${year}.zip`
    return { file, name, missing: Number(headers.get('X-Missing-Files')) }
  },
})
