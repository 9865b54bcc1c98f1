import { at, type Schemas, type Transport } from '../../../base/api/calls'
import { keyed } from '../../../base/api/idempotency'

export type Grid = Schemas['HamletGrid']
export type Row = Schemas['HamletRow']
export type Question = Schemas['HamletQuestion']
export type Answer = Row['answers'][number]

export const hamletQuestionsCalls = ({ client, run }: Transport) => ({
  hamletRequests: (cursor: string) => run(client.GET('/api/v0/hamlet-questions', { params: { query: { cursor } } })),
  hamletGrid: (id: string) => run(client.GET('/api/v0/hamlet-questions/{id}', at({ id }))),
  askHamlets: (body: Schemas['NewHamletRequest'], key: string) =>
    run(client.POST('/api/v0/hamlet-questions', { body, ...keyed(key) })),
  answerForHamlet: (id: string, body: Schemas['HamletAnswerEntry']) =>
    run(client.POST('/api/v0/hamlet-questions/{id}/answers', { ...at({ id }), body })),
  changeHamletRequest: (id: string, body: Schemas['HamletRequestAction']) =>
    run(client.POST('/api/v0/hamlet-questions/{id}', { ...at({ id }), body })),
})
