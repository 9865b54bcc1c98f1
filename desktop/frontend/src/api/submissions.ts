// Dossiers that the province hands to an authority.
import type { Client } from 'openapi-fetch'
import type { components, paths } from './schema'

type Schemas = components['schemas']
export type Submission = Schemas['Submission']
export type Submissions = Schemas['Submissions']
export type SubmitOverview = Schemas['SubmitOverview']
export type SubmitSettings = Schemas['SubmitSettings']

type Run = <T>(call: Promise<{ data?: unknown; error?: unknown; response: Response }>) => Promise<T>

export const submissionCalls = (client: Client<paths>, run: Run) => ({
  submissions: () => run<Submissions>(client.GET('/api/v0/submissions')),
  prepareSubmissions: (dossiers: string[], absent: boolean) =>
    run<undefined>(client.POST('/api/v0/submissions', { body: { dossiers, absent } })),
  setSubmissions: (body: SubmitSettings) => run<undefined>(client.PUT('/api/v0/province/submissions', { body })),
})
