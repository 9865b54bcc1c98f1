// Comparing dossiers with the official system's list.
import { fileBody, type Transport, type Schemas } from '../../base/api/calls'
import type { Comparison, Rec, Values } from '../../base/api/types'

export type Taken = Schemas['Taken']

export const portalCalls = ({ client, run }: Transport) => ({
  /** Reads a list that the official system exported; nothing is changed by it. */
  compareList: (file: File) => run<Comparison>(client.POST('/api/v0/portal/list', fileBody(file))),
  takeFromList: (records: { collection: string; id: string; version: Rec['version']; values: Values }[]) =>
    run(client.POST('/api/v0/portal/take', { body: { records } })),
})
