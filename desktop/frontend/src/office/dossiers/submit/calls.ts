// Dossiers that the province hands to an authority.
import type { Schemas, Transport } from '../../../base/api/calls'

export type Submission = Schemas['Submission']
export type Submissions = Schemas['Submissions']
export type SubmitOverview = Schemas['SubmitOverview']
type SubmitSettings = Schemas['SubmitSettings']

export const submitCalls = ({ client, run }: Transport) => ({
  submissions: () => run(client.GET('/api/v0/submissions')),
  prepareSubmissions: (dossiers: string[], absent: boolean) =>
    run(client.POST('/api/v0/submissions', { body: { dossiers, absent } })),
  setSubmissions: (body: SubmitSettings) => run(client.PUT('/api/v0/province/submissions', { body })),
})
