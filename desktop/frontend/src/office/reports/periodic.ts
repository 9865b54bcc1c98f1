// The reports that an office draws up by itself. The id of one names its kind and its period.
import type { Period } from '../overview/calls'

/** Each kind, with the register without which an office doesn't have it. */
export const periodicKinds = [
  { kind: 'dossiers', register: 'dossiers' },
  { kind: 'petitions', register: 'petitions' },
  { kind: 'certification', register: 'copies' },
] as const

export type PeriodicKind = (typeof periodicKinds)[number]['kind']

export const periodicId = (kind: PeriodicKind, { from, to }: Period) => `${kind}_${from}_${to}`

/** Undefined for a report that the province has asked for. */
export const periodicKindOf = (id: string | undefined) =>
  periodicKinds.find(({ kind }) => id?.startsWith(`${kind}_`))?.kind

export const hasPeriodicReport = ({ id }: { id: string }) => periodicKinds.some(({ register }) => register === id)
