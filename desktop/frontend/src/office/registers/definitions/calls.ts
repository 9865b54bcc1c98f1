// The registers that a province has defined: their list, who has which version, and what a node can't show yet.
import { at, type Schemas, type Transport } from '../../../base/api/calls'
import type { CommuneList } from '../../imports/calls'

export type Handout = Schemas['Handout']

export type RegisterSummary = Schemas['RegisterSummary']
export type RegisterDetail = Schemas['RegisterDetail']
export type RegisterDelivery = Schemas['RegisterDelivery']
export type RegisterMachine = Schemas['RegisterMachine']

export const definitionsCalls = ({ client, run }: Transport) => ({
  handOutRows: (id: string, body: CommuneList) =>
    run(client.POST('/api/v0/definitions/{id}/rows', { ...at({ id }), body })),
  handouts: (id: string) => run(client.GET('/api/v0/definitions/{id}/handouts', at({ id }))),
  withdrawHandout: (id: string, sent_ms: number) =>
    run(client.POST('/api/v0/definitions/{id}/handouts/{sent_ms}/withdraw', at({ id, sent_ms }))),
  definitions: () => run(client.GET('/api/v0/definitions')),
  definition: (id: string) => run(client.GET('/api/v0/definitions/{id}', at({ id }))),
  communesBehind: (id: string) => run(client.GET('/api/v0/definitions/{id}/behind', at({ id }))),
  sendDefinition: (id: string, body: Schemas['RegisterSending']) =>
    run(client.POST('/api/v0/definitions/{id}/send', { ...at({ id }), body })),
  retireDefinition: (id: string, retired: boolean) =>
    run(client.POST('/api/v0/definitions/{id}/retire', { ...at({ id }), body: { retired } })),
  discardDefinition: (id: string) => run(client.DELETE('/api/v0/definitions/{id}/draft', at({ id }))),
  pendingRegisters: () => run(client.GET('/api/v0/node/registers')),
})
