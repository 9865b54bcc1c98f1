// The audit log.
import type { Transport, Schemas } from '../../../base/api/calls'

export type Acts = Schemas['Acts']

export const auditLogCalls = ({ client, run }: Transport) => ({
  acts: () => run(client.GET('/api/v0/office/acts')),
})
