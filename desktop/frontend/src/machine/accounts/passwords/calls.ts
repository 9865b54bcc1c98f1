// The passwords that an office's PCs share.
import type { Transport } from '../../../base/api/calls'

export const passwordsCalls = ({ client, run }: Transport) => ({
  sharedPasswords: () => run(client.GET('/api/v0/office/passwords')),
  signInSlips: async (officers: string[]) =>
    (await run(client.POST('/api/v0/office/slips', { body: { officers } }))).slips,
})
