// What a province sends to the centre.
import type { Http, Run, Schemas } from './calls'

export type CentreList = Schemas['CentreList']
export type Cover = Schemas['OverviewCover']

export const centreCalls = (client: Http, run: Run) => ({
  forCentre: () => run(client.GET('/api/v0/province/centre')),
  sendToCentre: (marks: string[]) => run(client.POST('/api/v0/province/centre', { body: { marks } })),
})
