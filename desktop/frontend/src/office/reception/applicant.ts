// What is known of the applicant isn't asked again: if she is the child's mother, the mother's name is hers.
import type { Collection } from '../../base/api/types'
import { questionnaireOf, type Said } from './answers'
import { isNoDay, saysNone, type PersonDraft } from './person'

export type Role = NonNullable<ReturnType<typeof questionnaireOf>>['applicant'][number]

export const rolesOf = (collection: Collection, code: string) => questionnaireOf(collection, code)?.applicant ?? []

type Applicant = { role: string | null; person: PersonDraft; said: Said }

/** The first role that fits anyone. A birth has none, since no name or number tells a father from an uncle. */
export const defaultRole = (roles: Role[]) => roles.find(({ sex }) => sex === '')

/** The role that the officer has chosen, or else the default, unless she has typed another name for it. */
export function roleOf(roles: Role[], { role: chosen, person, said }: Applicant): Role | undefined {
  if (chosen !== null) return roles.find(({ name }) => name === chosen)
  const role = defaultRole(roles)
  const typed = role && said[role.name]?.trim()
  return typed !== undefined && typed !== person.name.trim() ? undefined : role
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
