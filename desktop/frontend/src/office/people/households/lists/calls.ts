// Importing lists of households, of poor households and of payments.
import type { Schemas, Transport } from '../../../../base/api/calls'

export type ListUpload = Schemas['ListUpload']
export type ListChoices = Schemas['ListChoices']
export type ListPreview = Schemas['ListPreview']
export type ListLine = Schemas['ComparedLine']
export type ListWord = Schemas['ListWord']
export type ListColumn = Schemas['ListFileColumn']

export const householdListsCalls = ({ client, run }: Transport) => ({
  previewList: (body: ListUpload, signal: AbortSignal) =>
    run(client.POST('/api/v0/households/lists/preview', { body, signal })),
  /** Saves the next part of a list. */
  importList: (body: ListUpload, signal: AbortSignal) =>
    run(client.POST('/api/v0/households/lists/import', { body, signal })),
})
