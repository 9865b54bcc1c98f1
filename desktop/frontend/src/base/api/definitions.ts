// The registers that a province has defined: their list, who has which version, and what a node can't show yet.
import { at, type Http, type Run, type Schemas } from './calls'

export type RegisterSummary = Schemas['RegisterSummary']
export type RegisterDetail = Schemas['RegisterDetail']
export type RegisterDelivery = Schemas['RegisterDelivery']
export type RegisterMachine = Schemas['RegisterMachine']

export const definitionCalls = (client: Http, run: Run) => ({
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
