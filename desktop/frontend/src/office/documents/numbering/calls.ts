// The series of consecutive numbers, and the numbers of documents.
import { at, type Schemas, type Transport } from '../../../base/api/calls'

export const numberingCalls = ({ client, run }: Transport) => ({
  numbering: () => run(client.GET('/api/v0/numbering')),
  appointHolder: (id: string, device: string) =>
    run(client.PUT('/api/v0/numbering/series/{id}/holder', { ...at({ id }), body: { device } })),
  setSeriesKinds: (id: string, kinds: string[]) =>
    run(client.PUT('/api/v0/numbering/series/{id}/kinds', { ...at({ id }), body: { kinds } })),
  confirmNumber: (id: string, body: Schemas['NumberConfirmation']) =>
    run(client.POST('/api/v0/numbering/series/{id}/confirm', { ...at({ id }), body })),
  renumber: (register: string, id: string, body: Schemas['NewNumber']) =>
    run(client.POST('/api/v0/numbering/documents/{register}/{id}', { ...at({ register, id }), body })),
})
