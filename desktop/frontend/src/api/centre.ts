// What a province sends to the centre.
import type { Client } from 'openapi-fetch'
import type { Run } from './figures'
import type { components, paths } from './schema'

type Schemas = components['schemas']
export type CentreList = Schemas['CentreList']
export type Cover = Schemas['OverviewCover']

export const centreCalls = (client: Client<paths>, run: Run) => ({
  forCentre: () => run<CentreList>(client.GET('/api/v0/province/centre')),
  sendToCentre: (marks: string[]) =>
    run<Schemas['SentUp']>(client.POST('/api/v0/province/centre', { body: { marks } })),
})
