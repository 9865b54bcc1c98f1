// How a province's offices are doing, and what explains their silence.
import { at, fileBody, type Schemas, type Transport } from '../../base/api/calls'
import { keyed } from '../../base/api/idempotency'

export type Notice = Schemas['Notice']
export type Silence = Schemas['Silence']
export type Site = Schemas['Site']
export type AdviceItem = Schemas['AdviceItem']
export type AttentionItem = Schemas['AttentionItem']
export type NextStep = Schemas['NextStep']
export type ProvinceOffices = Schemas['ProvinceOffices']
export type OfficeNeed = Schemas['OfficeNeed']
export type OfficeMachine = Schemas['OfficeMachine']
export type Expected = Schemas['Expected']

export const watchCalls = ({ client, run }: Transport) => ({
  announce: (body: Notice, key: string) => run(client.POST('/api/v0/province/notices', { body, ...keyed(key) })),
  withdrawNotice: (id: string) => run(client.DELETE('/api/v0/province/notices/{id}', at({ id }))),
  setSite: (commune: string, body: Site) =>
    run(client.PUT('/api/v0/province/sites/{commune}', { ...at({ commune }), body })),
  importSites: (file: File) => run(client.POST('/api/v0/province/sites', fileBody(file))),
  reportLost: (device: string, lost: boolean) =>
    run(client.PUT('/api/v0/province/machines/{device}/lost', { ...at({ device }), body: { lost } })),
  provinceAdvice: () => run(client.GET('/api/v0/province/advice')),
  markSeen: (commune: string, body: { id: string; value: number }) =>
    run(client.PUT('/api/v0/province/offices/{commune}/seen', { ...at({ commune }), body })),
  nextSteps: () => run(client.GET('/api/v0/province/next-steps')),
  offices: () => run(client.GET('/api/v0/province/offices')),
  office: (commune: string) => run(client.GET('/api/v0/province/offices/{commune}', at({ commune }))),
  expectOffice: (commune: string, body: Expected) =>
    run(client.PUT('/api/v0/province/offices/{commune}', { ...at({ commune }), body })),
})
