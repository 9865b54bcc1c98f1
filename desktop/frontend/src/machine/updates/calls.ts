// Updates of the program.
import type { Transport, Schemas } from '../../base/api/calls'

export type OfficeUpdate = Schemas['OfficeUpdate']

export const updatesCalls = ({ client, run }: Transport) => ({
  update: () => run(client.GET('/api/v0/office/update')),
  updateNow: () => run(client.POST('/api/v0/office/update')),
})
