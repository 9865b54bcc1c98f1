// The office's machines.
import { at, type Transport } from '../../base/api/calls'

export const machinesCalls = ({ client, run }: Transport) => ({
  machines: () => run(client.GET('/api/v0/office/machines')),
  giveDigit: (device: string, digit: number) =>
    run(client.PUT('/api/v0/office/machines/{id}/digit', { ...at({ id: device }), body: { digit } })),
  visit: (to: string) => run(client.POST('/api/v0/visits', { body: { to } })),
})
