// What the node suggests. None of these calls saves anything.
import type { Schemas, Transport } from '../../../base/api/calls'

export type Sorting = Schemas['Sorting']
export type Delays = Schemas['Delays']
export type Delay = Schemas['Delay']
export type PaperField = Schemas['PaperField']
export type QuestionReading = Schemas['Reading']
export type Accents = Schemas['Accents']
export type Sureness = Schemas['Sureness']

export const suggestCalls = ({ client, run }: Transport) => ({
  sorting: (body: { id?: string; values: Record<string, string> }, signal: AbortSignal) =>
    run(client.POST('/api/v0/suggestions/petition', { body, signal })),
  question: (q: string, filters: Record<string, string>, signal: AbortSignal) =>
    run(client.POST('/api/v0/questions', { body: { q, filters }, signal })),
  delays: (records: Schemas['RecordRef'][]) => run(client.POST('/api/v0/suggestions/late', { body: { records } })),
  /** A picture is a JPEG or PNG file in base64. */
  readPaper: (body: { text: string } | { picture: string }) => run(client.POST('/api/v0/suggestions/paper', { body })),
  accents: (text: string, name: boolean) => run(client.POST('/api/v0/suggestions/accents', { body: { text, name } })),
})
