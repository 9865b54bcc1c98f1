// The addresses that a server announces.
import type { Transport } from '../../base/api/calls'

export const addressesCalls = ({ client, run }: Transport) => ({
  serverAddresses: () => run(client.GET('/api/v0/province/addresses')),
  announceAddresses: (addresses: string[]) => run(client.PUT('/api/v0/province/addresses', { body: { addresses } })),
})
