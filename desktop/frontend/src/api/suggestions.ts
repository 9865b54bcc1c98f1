// What the node suggests. None of these calls saves anything.
import type { Client } from 'openapi-fetch'
import type { components, paths } from './schema'

type Schemas = components['schemas']
export type Sorting = Schemas['Sorting']
export type Delays = Schemas['Delays']
export type Delay = Schemas['Delay']
export type PaperField = Schemas['PaperField']
export type QuestionReading = Schemas['Reading']

type Run = <T>(call: Promise<{ data?: unknown; error?: unknown; response: Response }>) => Promise<T>

export function suggestionCalls(client: Client<paths>, run: Run) {
  return {
    sorting: (body: { id?: string; values: Record<string, string> }, signal: AbortSignal) =>
      run<Sorting>(client.POST('/api/v0/suggestions/petition', { body, signal })),
    delays: (records: Schemas['RecordRef'][]) =>
      run<Delays>(client.POST('/api/v0/suggestions/late', { body: { records } })),
    /** A picture is a JPEG or PNG file in base64. */
    readPaper: (body: { text: string } | { picture: string }) =>
      run<PaperField[]>(client.POST('/api/v0/suggestions/paper', { body })),
  }
}
