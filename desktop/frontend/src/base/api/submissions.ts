// Dossiers that the province hands to an authority.
import type { Http, Run, Schemas } from './calls'

export type Submission = Schemas['Submission']
export type Submissions = Schemas['Submissions']
export type SubmitOverview = Schemas['SubmitOverview']
type SubmitSettings = Schemas['SubmitSettings']

export const submissionCalls = (client: Http, run: Run) => ({
  submissions: () => run(client.GET('/api/v0/submissions')),
  prepareSubmissions: (dossiers: string[], absent: boolean) =>
    run(client.POST('/api/v0/submissions', { body: { dossiers, absent } })),
  setSubmissions: (body: SubmitSettings) => run(client.PUT('/api/v0/province/submissions', { body })),
})
