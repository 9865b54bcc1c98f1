// A province's public side.
import type { Transport } from '../../../base/api/calls'

export const lookupCalls = ({ client, run }: Transport) => ({
  publicSide: () => run(client.GET('/api/v0/province/public')),
  setPublicAddress: (address: string) => run(client.PUT('/api/v0/province/public', { body: { address } })),
  setHamletPhones: (on: boolean) => run(client.PUT('/api/v0/province/public/phones', { body: { on } })),
})
