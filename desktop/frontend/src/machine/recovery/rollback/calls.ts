// Whether this machine has gone back in time.
import type { Schemas, Transport } from '../../../base/api/calls'

export type RollbackReport = Schemas['RollbackReport']

export const rollbackCalls = ({ client, run }: Transport) => ({
  rollback: () => run(client.GET('/api/v0/node/rollback')),
  closeRollback: (onlyMoved: boolean) =>
    run(client.POST('/api/v0/node/rollback/close', { body: { only_moved: onlyMoved } })),
})
