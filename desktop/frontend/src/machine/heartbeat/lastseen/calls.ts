// Which of the office's machines have been heard.
import { at, type Transport } from '../../../base/api/calls'

export const attendanceCalls = ({ client, run }: Transport) => ({
  attendance: () => run(client.GET('/api/v0/office/attendance')),
  setMachineUse: (device: string, inUse: boolean) =>
    run(client.PUT('/api/v0/office/machines/{id}/use', { ...at({ id: device }), body: { in_use: inUse } })),
})
