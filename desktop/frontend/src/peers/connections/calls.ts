// The ways by which this machine reaches its server.
import type { Transport, Schemas } from '../../base/api/calls'

export type ConnectionChange = Schemas['ConnectionChange']
export type Way = Schemas['Way']

export const waysCalls = ({ client, run }: Transport) => ({
  connection: () => run(client.GET('/api/v0/node/connection')),
  changeConnection: (body: ConnectionChange) => run(client.PATCH('/api/v0/node/connection', { body })),
  probeWay: (body: Way) => run(client.POST('/api/v0/node/connection/probe', { body })),
})
