// What a province sends to the centre.
import type { Schemas, Transport } from '../../../base/api/calls'

export type CentreList = Schemas['CentreList']

export const uplinkCalls = ({ client, run }: Transport) => ({
  forCentre: () => run(client.GET('/api/v0/province/centre')),
  sendToCentre: (marks: string[]) => run(client.POST('/api/v0/province/centre', { body: { marks } })),
})
