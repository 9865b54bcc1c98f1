// What a province's administrator enters about offices, and where alarms go.
import { at, fileBody, type Http, type Run, type Schemas } from './calls'
import { keyed } from './idempotency'

export type Notice = Schemas['Notice']
export type Silence = Schemas['Silence']
export type Site = Schemas['Site']
export type Channels = Schemas['Channels']
export type Alarms = Schemas['Alarms']

export const watchCalls = (client: Http, run: Run) => ({
  announce: (body: Notice, key: string) => run(client.POST('/api/v0/province/notices', { body, ...keyed(key) })),
  withdrawNotice: (id: string) => run(client.DELETE('/api/v0/province/notices/{id}', at({ id }))),
  setSite: (commune: string, body: Site) =>
    run(client.PUT('/api/v0/province/sites/{commune}', { ...at({ commune }), body })),
  importSites: (file: File) => run(client.POST('/api/v0/province/sites', fileBody(file))),
  reportLost: (device: string, lost: boolean) =>
    run(client.PUT('/api/v0/province/machines/{device}/lost', { ...at({ device }), body: { lost } })),
  alarms: () => run(client.GET('/api/v0/province/alarms')),
  setAlarms: (body: Channels) => run(client.PUT('/api/v0/province/alarms', { body })),
  testAlarms: () => run(client.POST('/api/v0/province/alarms/test')),
  openMetrics: () => run(client.POST('/api/v0/province/metrics')),
  closeMetrics: () => run(client.DELETE('/api/v0/province/metrics')),
})
