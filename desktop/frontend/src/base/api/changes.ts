// Which queries a change on the node concerns. A query that declares nothing is read again after every change.
import type { Query } from '@tanstack/react-query'
import type { Collection, Schema } from './types'

/** What the node says about a change that can't have affected rights, rules or settings. */
export type Change = { registers: string[]; delivered: boolean }

type Test = (change: Change, schema: Schema, data: unknown) => boolean

/** The node's events keep such an answer up to date, so a part of the page that appears later needn't ask again. */
export const followedMs = 30_000

/** Options for a query that only some changes concern. A change of rights, rules or settings concerns them all. */
export const changesWhen = (concerns: Test) => ({ meta: { concerns }, staleTime: followedMs })

/** Options for a query that reads only the settings. */
export const readsSettings = changesWhen(() => false)

/** Options for a query that reads some registers, and their linked records. */
export const readsRegisters = (which: (register: Collection) => boolean) =>
  changesWhen((change, schema) => touches(change, schema, which))

/** Options for a query that reads the work with deadlines. */
export const readsWork = readsRegisters(({ due }) => due !== undefined)

export function isConcerned({ meta, state }: Query, change: Change, schema: Schema): boolean {
  const concerns = meta?.concerns as Test | undefined
  return concerns === undefined || state.status === 'error' || concerns(change, schema, state.data)
}

const linksTo = (from: Collection, to: Collection) => from.fields.some(({ link }) => link?.to === to.id)

/** A record shows the progress of all that was made from it, and may show what it was made from. */
export function touches({ registers }: Change, { collections }: Schema, which: (register: Collection) => boolean) {
  const reaches = (isNext: typeof linksTo) => {
    const found = new Set(collections.filter(which))
    for (const one of found) for (const other of collections) if (isNext(one, other)) found.add(other)
    return [...found].some(({ id }) => registers.includes(id))
  }
  return registers.length > 0 && (reaches(linksTo) || reaches((one, other) => linksTo(other, one)))
}
