// Importing the official systems' lists of dossiers.
import type { Transport, Schemas } from '../../../base/api/calls'
import type { Comparison, ListLine } from '../../../base/api/types'
import type { Choices } from '../../imports/calls'

export type PortalImport = Omit<Schemas['PortalImport'], 'list' | 'memory'> & {
  list: Comparison
  memory: Omit<Schemas['ListMemory'], 'kept'> & { kept: ListLine[] }
}

export type PortalSystem = Schemas['PortalSystem']

/** The answers that change how the node reads a list. */
export type Answers = {
  reading: Choices
  sources?: Record<string, boolean>
  officers?: Record<string, string>
  system?: string
  exported?: string
  skip?: number[]
  gone?: string[]
  forget?: string[]
  no_receipts?: boolean
}

export type ListRequest = Answers & {
  content: string
  /** Without it, nothing is changed. */
  apply?: boolean
  choices?: Schemas['LineChoice'][]
  separate?: number[]
  procedures?: Record<string, string>
}

export const portalCalls = ({ client, run }: Transport) => ({
  importPortalList: (body: ListRequest) => run<PortalImport>(client.POST('/api/v0/portal/import', { body })),
  portalSystems: () => run(client.GET('/api/v0/portal/systems')),
  changePortalSystem: ({ id, name, from, until, ended }: PortalSystem, channel?: string) =>
    run(
      client.PUT('/api/v0/portal/systems/{id}', {
        params: { path: { id } },
        body: { name, until, ended, ...(from && { from }), ...(channel !== undefined && { channel }) },
      }),
    ),
})
