// Correcting the dates that a wrong clock wrote.
import type { Transport, Schemas } from '../../../base/api/calls'

export type DateDecision = Schemas['DateDecision']
export type MisdatedRecord = Schemas['MisdatedRecord']

export const redatingCalls = ({ client, run }: Transport) => ({
  datesWaiting: () => run(client.GET('/api/v0/redating/waiting')),
  misdatedRecords: () => run(client.GET('/api/v0/redating')),
  decideDates: (body: DateDecision) => run(client.POST('/api/v0/redating', { body })),
})
