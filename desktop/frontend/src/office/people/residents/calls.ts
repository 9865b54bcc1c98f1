// The copy of the households in the daily work: finding a resident, her household, and births and deaths.
import type { Schemas, Transport } from '../../../base/api/calls'

export type ResidentCard = Schemas['ResidentCard']
export type HouseholdView = Schemas['HouseholdView']
export type HouseholdReview = Schemas['HouseholdReview']
export type LifeEvent = Schemas['LifeEvent']
export type LifeEventDecision = Schemas['LifeEventDecision']
export type ListSource = Schemas['ListSource']

export const residentsCalls = ({ client, run }: Transport) => ({
  residentSources: (hamlet: string) => run(client.GET('/api/v0/residents/sources', { params: { query: { hamlet } } })),
  findResidents: (text: string, signal: AbortSignal, withDead = false) =>
    run(client.POST('/api/v0/residents/search', { body: { text, with_dead: withDead }, signal })),
  household: (c: string, id: string, number = '', withEthnicity = false) =>
    run(
      client.POST('/api/v0/collections/{c}/records/{id}/household', {
        params: { path: { c, id } },
        body: { number, with_ethnicity: withEthnicity },
      }),
    ),
  lifeEvents: (dossier: string) => run(client.GET('/api/v0/residents/events', { params: { query: { dossier } } })),
  decideLifeEvent: (dossier: string, body: LifeEventDecision) =>
    run(client.PUT('/api/v0/residents/events/{dossier}', { params: { path: { dossier } }, body })),
})
