// How this machine is, as `vungxa status` and `vungxa doctor` tell it.
import type { Http, Run, Schemas } from './calls'

export type Diagnosis = Schemas['Diagnosis']
export type HealthCheck = Schemas['HealthCheck']
export type RollbackReport = Schemas['RollbackReport']

export const diagnosisCalls = (client: Http, run: Run) => ({
  nodeStatus: () => run(client.GET('/api/v0/node/status')),
  nodeDoctor: () => run(client.POST('/api/v0/node/doctor')),
  rollback: () => run(client.GET('/api/v0/node/rollback')),
  closeRollback: (onlyMoved: boolean) =>
    run(client.POST('/api/v0/node/rollback/close', { body: { only_moved: onlyMoved } })),
})
