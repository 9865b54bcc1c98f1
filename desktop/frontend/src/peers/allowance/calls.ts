// The monthly allowance of mobile data.
import type { Schemas, Transport } from '../../base/api/calls'

export type Allowance = Schemas['Allowance']

export const allowanceCalls = ({ client, run }: Transport) => ({
  allowance: () => run(client.GET('/api/v0/node/allowance')),
  setAllowance: (body: Schemas['AllowanceChange']) => run(client.PUT('/api/v0/node/allowance', { body })),
})
