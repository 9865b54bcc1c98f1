// Documents that travel between the offices of a province.
import { at, type Schemas, type Transport } from '../../../base/api/calls'

export type Addressee = Schemas['DispatchAddressee']
export type DispatchStatus = Schemas['DispatchStatus']

export const dispatchCalls = ({ client, run }: Transport) => ({
  dispatchStatus: (id: string) => run(client.GET('/api/v0/dispatch/outgoing/{id}', at({ id }))),
  dispatch: (id: string, body: Schemas['DispatchRequest']) =>
    run(client.POST('/api/v0/dispatch/outgoing/{id}', { ...at({ id }), body })),
  arrivals: () => run(client.GET('/api/v0/dispatch/incoming')),
  dispatchOrigin: (id: string) => run(client.GET('/api/v0/dispatch/incoming/{id}', at({ id }))),
  sendProvinceDocument: (body: Schemas['ProvinceDocument']) => run(client.POST('/api/v0/province/documents', { body })),
  provinceDocumentStatus: (id: string) => run(client.GET('/api/v0/province/documents/{id}', at({ id }))),
  eraseProvinceDocument: (id: string, body: Schemas['ProvinceErasure']) =>
    run(client.POST('/api/v0/province/documents/{id}/erasure', { ...at({ id }), body })),
  withdrawProvinceDocument: (id: string) => run(client.DELETE('/api/v0/province/documents/{id}', at({ id }))),
})
