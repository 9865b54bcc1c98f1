// Where a province's alarms and metrics go.
import type { Schemas, Transport } from '../../base/api/calls'

export type Channels = Schemas['Channels']
export type Alarms = Schemas['Alarms']

export const alarmsCalls = ({ client, run }: Transport) => ({
  alarms: () => run(client.GET('/api/v0/province/alarms')),
  setAlarms: (body: Channels) => run(client.PUT('/api/v0/province/alarms', { body })),
  testAlarms: () => run(client.POST('/api/v0/province/alarms/test')),
  openMetrics: () => run(client.POST('/api/v0/province/metrics')),
  closeMetrics: () => run(client.DELETE('/api/v0/province/metrics')),
})
