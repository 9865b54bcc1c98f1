// Importing the official system's list of dossiers.
import type { Transport, Schemas } from '../../base/api/calls'
import type { Comparison } from '../../base/api/types'

export type PortalImport = Omit<Schemas['PortalImport'], 'list'> & { list: Comparison }

export type ListRequest = {
  content: string
  sources: Record<string, boolean>
  /** Without it, nothing is changed. */
  apply?: boolean
  choices?: Schemas['LineChoice'][]
  separate?: number[]
}

export const portalCalls = ({ client, run }: Transport) => ({
  importPortalList: (body: ListRequest) => run<PortalImport>(client.POST('/api/v0/portal/import', { body })),
})
