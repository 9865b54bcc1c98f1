// Assigning or submitting several records at once, and taking that back.
import { at, type Schemas, type Transport } from '../../../base/api/calls'
import { keyed } from '../../../base/api/idempotency'

export type BatchRequest = Schemas['BatchRequest']
export type BatchRow = Schemas['BatchRow']
export type BatchOutcome = Schemas['BatchOutcome']
export type Assignee = Schemas['Assignee']

/** The most rows that the node takes in one batch, and so the most that can be selected. */
export const maxBatch = 200

export const batchCalls = ({ client, run }: Transport) => ({
  previewBatch: (body: BatchRequest) => run(client.POST('/api/v0/batches/preview', { body })),
  runBatch: (body: BatchRequest, key: string) => run(client.POST('/api/v0/batches', { body, ...keyed(key) })),
  takeBackBatch: (rows: BatchRow[], key: string) =>
    run(client.POST('/api/v0/batches/take-back', { body: { rows }, ...keyed(key) })),
  assignees: () => run(client.GET('/api/v0/assignees')),
  openWork: (officer: string) => run(client.GET('/api/v0/assignees/{officer}/work', at({ officer }))),
})
