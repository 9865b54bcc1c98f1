// Who reads restricted records at a province.
import type { Transport } from '../../../base/api/calls'

export const readersCalls = ({ client, run }: Transport) => ({
  restrictedReaders: () => run(client.GET('/api/v0/province/readers')),
  setRestrictedReaders: (officers: string[]) => run(client.PUT('/api/v0/province/readers', { body: { officers } })),
})
