// What is known of the applicant isn't asked again: if she is the child's mother, the mother's name is hers.
import type { Collection } from '../../../base/api/types'
import { nameKey } from '../../../base/format/fold'
import { questionnaireOf, type Said } from './answers'
import { isNoDay, saysNone, type PersonDraft } from './person'

export type Role = NonNullable<ReturnType<typeof questionnaireOf>>['applicant'][number]

export const rolesOf = (collection: Collection, code: string) => questionnaireOf(collection, code)?.applicant ?? []

/** Nothing but the officer's choice tells a son from his father, so no role holds without it. */
export const roleOf = (roles: Role[], { role }: { role: string | null }) => roles.find(({ name }) => name === role)

/** Whether somebody else has taken the applicant's place. Typing changes one part, and picking a namesake several. */
export function isReplaced(before: PersonDraft, after: PersonDraft): boolean {
  const changed = (Object.keys(before) as (keyof PersonDraft)[]).filter((part) => before[part] !== after[part])
  const isNamesake = before.number !== '' && changed.includes('number') && changed.length > 1
  return before.name !== '' && (nameKey(before.name) !== nameKey(after.name) || isNamesake)
}

/** The answers that follow from the applicant's role. */
export function knownAnswers(role: Role | undefined, person: PersonDraft): Said {
  if (role === undefined) return {}
  const known = [
    [role.name, person.name],
    [role.number, saysNone(person.number) ? 'không có' : person.number],
    [role.born, isNoDay(person.born) ? '' : person.born],
  ] as const
  return Object.fromEntries(known.filter(([field, text]) => field !== '' && text.trim() !== ''))
}
