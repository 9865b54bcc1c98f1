// The emergencies that a server has been told of.
import type { Schemas, Transport } from '../../../base/api/calls'

export type Emergency = Schemas['Emergency']

export const emergenciesCalls = ({ client, run }: Transport) => ({
  emergencies: () => run(client.GET('/api/v0/province/emergencies')),
  hamletDangers: () => run(client.GET('/api/v0/hamlet-dangers')),
  acknowledgeEmergency: (body: Schemas['SeenEmergency']) =>
    run(client.POST('/api/v0/province/emergencies/acknowledge', { body })),
})
