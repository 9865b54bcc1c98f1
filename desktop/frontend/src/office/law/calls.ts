import { at, type Schemas, type Transport } from '../../base/api/calls'

export type LawText = Schemas['LawText']
export type LawHit = Schemas['LawHit']
export type LawEffect = Schemas['Effect']
export type LawDraft = Schemas['LawDraft']

/** Texts are records, so they are read again whenever records change. */
export const lawKey = ['records', 'law']

export const lawCalls = ({ client, run }: Transport) => ({
  lawLibrary: () => run(client.GET('/api/v0/law/texts')),
  lawProposals: () => run(client.GET('/api/v0/law/proposals')),
  lawText: (id: string) => run(client.GET('/api/v0/law/texts/{id}', at({ id }))),
  searchLaw: (body: Schemas['LawQuestion'], signal: AbortSignal | null = null) =>
    run(client.POST('/api/v0/law/search', { body, signal })),
  readLaw: (body: Schemas['LawFile']) => run(client.POST('/api/v0/law/drafts', { body })),
  saveLaw: (body: Schemas['LawSave']) => run(client.POST('/api/v0/law/texts', { body })),
  withdrawLaw: (id: string) => run(client.DELETE('/api/v0/law/texts/{id}', at({ id }))),
})
