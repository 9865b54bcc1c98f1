// What waits for a person's decision.
import { at, type Transport, type Schemas } from '../../../base/api/calls'
import type { Inbox, InboxKind } from '../../../base/api/types'

export type InboxCounts = Schemas['InboxCounts']

export const inboxCalls = ({ client, run }: Transport) => ({
  inboxCounts: () => run(client.GET('/api/v0/inbox/counts')),
  inbox: (query: { kind?: InboxKind; cursor?: string }) =>
    run<Inbox>(client.GET('/api/v0/inbox', { params: { query } })),
  findings: (c: string, id: string) => run(client.GET('/api/v0/collections/{c}/records/{id}/findings', at({ c, id }))),
  settle: (c: string, id: string, body: { finding: string; choice: string }) =>
    run(client.POST('/api/v0/collections/{c}/records/{id}/settle', { ...at({ c, id }), body })),
  dismiss: (id: string) => run(client.POST('/api/v0/inbox/{id}/dismiss', at({ id }))),
})
