// What a province's administrator enters about offices, and where alarms go.
import type { Client } from 'openapi-fetch'
import { keyed } from './idempotency'
import type { components, paths } from './schema'

type Schemas = components['schemas']
export type Notice = Schemas['Notice']
export type Silence = Schemas['Silence']
export type Site = Schemas['Site']
export type Channels = Schemas['Channels']
export type Alarms = Schemas['Alarms']

type Run = <T>(call: Promise<{ data?: unknown; error?: unknown; response: Response }>) => Promise<T>

export const watchCalls = (client: Client<paths>, run: Run) => ({
  announce: (body: Notice, key: string) =>
    run<undefined>(client.POST('/api/v0/province/notices', { body, ...keyed(key) })),
  withdrawNotice: (id: string) =>
    run<undefined>(client.DELETE('/api/v0/province/notices/{id}', { params: { path: { id } } })),
  setSite: (commune: string, body: Site) =>
    run<undefined>(client.PUT('/api/v0/province/sites/{commune}', { params: { path: { commune } }, body })),
  importSites: (file: File) =>
    run<Schemas['SitesImported']>(
      client.POST('/api/v0/province/sites', {
        body: file as unknown as string, // binary in the contract
        bodySerializer: (body) => body,
        headers: { 'Content-Type': 'application/octet-stream' },
      }),
    ),
  reportLost: (device: string, lost: boolean) =>
    run<undefined>(
      client.PUT('/api/v0/province/machines/{device}/lost', { params: { path: { device } }, body: { lost } }),
    ),
  alarms: () => run<Alarms>(client.GET('/api/v0/province/alarms')),
  setAlarms: (body: Channels) => run<undefined>(client.PUT('/api/v0/province/alarms', { body })),
  testAlarms: () => run<undefined>(client.POST('/api/v0/province/alarms/test')),
  openMetrics: () => run<{ token: string }>(client.POST('/api/v0/province/metrics')),
  closeMetrics: () => run<undefined>(client.DELETE('/api/v0/province/metrics')),
})
