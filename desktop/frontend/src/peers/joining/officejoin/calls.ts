// Inviting another machine into the office.
import type { Transport, Schemas } from '../../../base/api/calls'

export type Invitation = Schemas['Invitation']

export const officeJoinCalls = ({ client, run }: Transport) => ({
  inviteMachine: () => run(client.POST('/api/v0/office/invitation')),
  addMachine: (body: { code: string; machine: string }) => run(client.POST('/api/v0/office/invitation/code', { body })),
  invitation: () => run(client.GET('/api/v0/office/invitation')),
  agreeWords: (same: boolean) => run(client.PUT('/api/v0/office/invitation/words', { body: { same } })),
  inviteByStick: (code: string) => run(client.POST('/api/v0/office/invitation/stick', { body: { code } })),
  uninvite: () => run(client.DELETE('/api/v0/office/invitation')),
})
