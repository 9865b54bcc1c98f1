// Attachments that have vanished from this machine.
import type { Schemas, Transport } from '../../../base/api/calls'

export type LostFiles = Schemas['LostFiles']
export type LostFile = Schemas['LostFile']

export const lostFilesCalls = ({ client, run }: Transport) => ({
  lostFiles: () => run(client.GET('/api/v0/node/lost-files')),
  searchLostFiles: () => run(client.POST('/api/v0/node/lost-files/search')),
  acceptLostFiles: (mark: string) => run(client.POST('/api/v0/node/lost-files/accept', { body: { mark } })),
})
