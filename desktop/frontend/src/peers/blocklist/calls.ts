// Blocking a lost machine of the office.
import type { Schemas, Transport } from '../../base/api/calls'

export const blocklistCalls = ({ client, run }: Transport) => ({
  blocking: () => run(client.GET('/api/v0/office/blocking')),
  blockMachine: (id: string, body: Schemas['BlockRequest']) =>
    run(client.POST('/api/v0/office/machines/{id}/block', { params: { path: { id } }, body })),
})
