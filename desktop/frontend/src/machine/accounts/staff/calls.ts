// The office's officers, and the changes to them that wait for an administrator.
import { at, type Transport, type Schemas } from '../../../base/api/calls'
import { keyed } from '../../../base/api/idempotency'
import type { OfficeOfficer } from '../../../base/api/types'

export type OfficerReview = Schemas['OfficerReview']
export type NameCollision = Schemas['NameCollision']
export type CollisionDecision = Schemas['CollisionDecision']
export type OfficerFields = Schemas['OfficerFields']
export type SignInCode = Schemas['Code']

export const officersCalls = ({ client, run }: Transport) => ({
  officerReviews: async () => (await run(client.GET('/api/v0/office/officer-reviews'))).reviews,
  settleOfficerReview: (id: string, choice: number) =>
    run(client.POST('/api/v0/office/officer-reviews/{id}', { params: { path: { id } }, body: { choice } })),
  nameCollisions: async () => (await run(client.GET('/api/v0/office/name-collisions'))).collisions,
  settleCollision: (id: string, body: CollisionDecision) =>
    run(client.POST('/api/v0/office/name-collisions/{id}', { params: { path: { id } }, body })),
  workFields: () => run(client.GET('/api/v0/office/fields')),
  officeOfficers: () => run(client.GET('/api/v0/office/officers')),
  addOfficer: (body: OfficerFields, key: string) =>
    run<SignInCode & { officer: OfficeOfficer }>(client.POST('/api/v0/office/officers', { body, ...keyed(key) })),
  changeOfficer: (id: string, body: OfficerFields & { left?: string }) =>
    run(client.PUT('/api/v0/office/officers/{id}', { ...at({ id }), body })),
  officerCode: (id: string, device: string) =>
    run(client.POST('/api/v0/office/officers/{id}/code', { ...at({ id }), body: { device } })),
})
