// Renaming and merging a province's communes, or an office's hamlets.
import type { Schemas, Transport } from '../../base/api/calls'

export type Mergers = Schemas['Mergers']
export type MergerDecision = Schemas['MergerDecision']
export type MergerDraft = Schemas['MergerDraft']
export type MergerPreview = Schemas['MergerPreview']

export const mergersCalls = ({ client, run }: Transport) => ({
  mergers: () => run(client.GET('/api/v0/mergers')),
  previewMerger: (body: MergerDraft) => run(client.POST('/api/v0/mergers/preview', { body })),
  addMerger: (body: MergerDraft) => run(client.POST('/api/v0/mergers', { body })),
  withdrawMerger: (id: string) => run(client.DELETE('/api/v0/mergers/{id}', { params: { path: { id } } })),
})
