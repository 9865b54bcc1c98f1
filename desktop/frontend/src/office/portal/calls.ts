// Importing the official system's list of dossiers.
import type { Transport, Schemas } from '../../base/api/calls'
import type { Comparison } from '../../base/api/types'
import type { Choices } from '../imports/calls'

export type PortalImport = Omit<Schemas['PortalImport'], 'list'> & { list: Comparison }

export type ListRequest = {
  content: string
  sources: Record<string, boolean>
  reading: Choices
  /** Without it, nothing is changed. */
  apply?: boolean
  choices?: Schemas['LineChoice'][]
  separate?: number[]
  procedures?: Record<string, string>
}

export const portalCalls = ({ client, run }: Transport) => ({
  importPortalList: (body: ListRequest) => run<PortalImport>(client.POST('/api/v0/portal/import', { body })),
})
