// How this machine is, as `vungxa status` and `vungxa doctor` tell it.
import { type Schemas, at, type Transport } from '../../base/api/calls'

export type Diagnosis = Schemas['Diagnosis']
export type HealthCheck = Schemas['HealthCheck']

export const diagnosticsCalls = ({ client, run }: Transport) => ({
  nodeStatus: () => run(client.GET('/api/v0/node/status')),
  nodeDoctor: () => run(client.POST('/api/v0/node/doctor')),
  cutLine: (device: string, cut: boolean) =>
    run(client.POST('/api/v0/demo/lines/{device}', { ...at({ device }), body: { cut } })),
})
