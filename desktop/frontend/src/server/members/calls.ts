// A server's own machines.
import type { Transport } from '../../base/api/calls'

export const membersCalls = ({ client, run }: Transport) => ({
  provinceMembers: () => run(client.GET('/api/v0/province/members')),
})
