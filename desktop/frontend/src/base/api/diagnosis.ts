// How this machine is, as `vungxa status` and `vungxa doctor` tell it.
import type { Http, Run, Schemas } from './calls'

export type Diagnosis = Schemas['Diagnosis']
export type HealthCheck = Schemas['HealthCheck']
export type RollbackReport = Schemas['RollbackReport']
export type ClockState = Schemas['ClockState']
export type Allowance = Schemas['Allowance']
export type LostFiles = Schemas['LostFiles']
export type LostFile = Schemas['LostFile']

export const diagnosisCalls = (client: Http, run: Run) => ({
  nodeStatus: () => run(client.GET('/api/v0/node/status')),
  nodeDoctor: () => run(client.POST('/api/v0/node/doctor')),
  lostFiles: () => run(client.GET('/api/v0/node/lost-files')),
  searchLostFiles: () => run(client.POST('/api/v0/node/lost-files/search')),
  acceptLostFiles: (mark: string) => run(client.POST('/api/v0/node/lost-files/accept', { body: { mark } })),
  allowance: () => run(client.GET('/api/v0/node/allowance')),
  setAllowance: (body: Schemas['AllowanceChange']) => run(client.PUT('/api/v0/node/allowance', { body })),
  clock: () => run(client.GET('/api/v0/node/clock')),
  setClock: (timeMs: number) => run(client.POST('/api/v0/node/clock', { body: { time_ms: timeMs } })),
  rollback: () => run(client.GET('/api/v0/node/rollback')),
  closeRollback: (onlyMoved: boolean) =>
    run(client.POST('/api/v0/node/rollback/close', { body: { only_moved: onlyMoved } })),
})
