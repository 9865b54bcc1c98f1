// The machines that may read restricted records.
import type { Schemas, Transport } from '../../base/api/calls'

export const restrictedCalls = ({ client, run }: Transport) => ({
  marking: () => run(client.GET('/api/v0/restricted')),
  markMachine: (device: string, body: Schemas['MarkRequest']) =>
    run(client.PUT('/api/v0/restricted/machines/{device}', { params: { path: { device } }, body })),
  chooseComplaintsMachine: (body: Schemas['ChoiceRequest']) => run(client.PUT('/api/v0/restricted/choice', { body })),
  markingNeed: () => run(client.GET('/api/v0/restricted/need')),
  recordEncryption: (record: string) =>
    run(client.GET('/api/v0/restricted/records/{record}', { params: { path: { record } } })),
})
