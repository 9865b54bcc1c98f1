// Inviting and certifying communes, and revoking their machines.
import type { Transport, Schemas } from '../../base/api/calls'

export type ProvinceCommunes = Schemas['ProvinceCommunes']
export type ProvinceCommune = Schemas['ProvinceCommune']
export type InviteOrder = Schemas['InviteOrder']
export type Certifying = Schemas['Certifying']

export const provinceCalls = ({ client, run }: Transport) => ({
  province: () => run(client.GET('/api/v0/province')),
  invite: (body: InviteOrder) => run(client.POST('/api/v0/province/invitations', { body })),
  letters: (communes: string[]) => run(client.POST('/api/v0/province/letters', { body: { communes } })),
  certify: (body: { passphrase?: string; stick?: string }) => run(client.POST('/api/v0/province/certify', { body })),
  setAdmission: (body: { on: boolean; passphrase: string }) => run(client.PUT('/api/v0/province/admission', { body })),
  provinceMachines: () => run(client.GET('/api/v0/province/machines')),
  revoke: (body: { machine: string; reason: string; password: string }) =>
    run(client.POST('/api/v0/province/machines/revoke', { body })),
})
