// Joining a province or the centre.
import type { Transport, Schemas } from '../../../base/api/calls'

export type Joining = Schemas['JoiningState']

export const provinceJoinCalls = ({ client, run }: Transport) => ({
  joining: () => run(client.GET('/api/v0/office/province')),
  join: (code: string) => run(client.POST('/api/v0/office/province', { body: { code } })),
  joinByStick: (path: string) => run(client.POST('/api/v0/office/province/stick', { body: { path } })),
  enterProvince: (province: string) => run(client.PUT('/api/v0/office/province', { body: { province } })),
  stopJoining: () => run(client.DELETE('/api/v0/office/province')),
})
