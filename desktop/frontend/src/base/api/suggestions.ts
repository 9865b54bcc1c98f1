// What the node suggests. None of these calls saves anything.
import type { Http, Run, Schemas } from './calls'

export type Sorting = Schemas['Sorting']
export type Delays = Schemas['Delays']
export type Delay = Schemas['Delay']
export type PaperField = Schemas['PaperField']
export type QuestionReading = Schemas['Reading']

export const suggestionCalls = (client: Http, run: Run) => ({
  sorting: (body: { id?: string; values: Record<string, string> }, signal: AbortSignal) =>
    run(client.POST('/api/v0/suggestions/petition', { body, signal })),
  question: (q: string, signal: AbortSignal) => run(client.POST('/api/v0/questions', { body: { q }, signal })),
  delays: (records: Schemas['RecordRef'][]) => run(client.POST('/api/v0/suggestions/late', { body: { records } })),
  /** A picture is a JPEG or PNG file in base64. */
  readPaper: (body: { text: string } | { picture: string }) => run(client.POST('/api/v0/suggestions/paper', { body })),
})
