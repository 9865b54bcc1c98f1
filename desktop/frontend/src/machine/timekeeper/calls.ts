// The node's time.
import type { Schemas, Transport } from '../../base/api/calls'

export type ClockState = Schemas['ClockState']

export const timekeeperCalls = ({ client, run }: Transport) => ({
  clock: () => run(client.GET('/api/v0/node/clock')),
  setClock: (timeMs: number) => run(client.POST('/api/v0/node/clock', { body: { time_ms: timeMs } })),
})
