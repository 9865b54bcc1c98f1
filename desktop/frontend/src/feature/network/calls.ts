// A province's communes, and where they lie.
import type { Schemas, Transport } from '../../base/api/calls'

export type UnitTile = Schemas['UnitTile']

export const networkCalls = ({ client, run }: Transport) => ({
  unitTiles: () => run(client.GET('/api/v0/overview/tiles')),
  joinedCommunes: () => run(client.GET('/api/v0/province/joined')),
})
