// What the centre sends down, and how far it has come.
import type { Schemas, Transport } from '../../../base/api/calls'
import type { Rule } from '../../../office/rules/calls'

export type Message = Omit<Schemas['RelayMessage'], 'rules'> & { rules?: Rule[] }
export type Delivery = Schemas['RelayDelivery']
export type Decision = Schemas['RelayDecision']

export const relayCalls = ({ client, run }: Transport) => ({
  fromCentre: () => run<{ messages: Message[] }>(client.GET('/api/v0/province/from-centre')),
  passOn: (body: Decision) => run(client.POST('/api/v0/province/from-centre', { body })),
  centreTemplate: (id: string) =>
    run<Blob>(client.GET('/api/v0/province/from-centre/template', { params: { query: { id } }, parseAs: 'blob' })),
  centreDeliveries: (id: string) => run(client.GET('/api/v0/centre/deliveries', { params: { query: { id } } })),
})
