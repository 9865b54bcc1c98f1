// What is known of the applicant isn't asked again: if she is the child's mother, the mother's name is hers.
import type { Collection } from '../../base/api/types'
import { officeDay } from '../../base/format/time'
import { questionnaireOf, type Said } from './answers'
import { saysNone, type PersonDraft } from './person'

export type Role = NonNullable<ReturnType<typeof questionnaireOf>>['applicant'][number]

export const rolesOf = (collection: Collection, code: string) => questionnaireOf(collection, code)?.applicant ?? []

/** Above this age, whoever registers a birth is more likely a grandparent. */
const oldestParent = 45

/** The fourth digit of an identity number gives the century and the sex, and the next two give the year. */
export function readNumber(number: string) {
  const [, code, year] = /^\d{3}(\d)(\d{2})\d{6}$/.exec(number.replace(/[\s.]/g, '')) ?? []
  if (code === undefined) return undefined
  return { sex: Number(code) % 2 === 1 ? 'female' : 'male', year: 1900 + 100 * (Number(code) >> 1) + Number(year) }
}

export function birthYear({ born, number }: PersonDraft): number | undefined {
  const typed = /\d{4}$/.exec(born)?.[0]
  return typed === undefined ? readNumber(number)?.year : Number(typed)
}

type Applicant = { role: string | null; answeredAs?: string | undefined; person: PersonDraft; said: Said }

/** The role that the officer has chosen, or else the likeliest, unless she has typed another name for it. */
export function roleOf(
  roles: Role[],
  { role: chosen, answeredAs, person, said }: Applicant,
  nowMs: number,
): Role | undefined {
  if (chosen !== null) return roles.find(({ name }) => name === chosen)
  const card = readNumber(person.number)
  const sex = card?.sex ?? (/ th[ịi] /iu.test(person.name) ? 'female' : / v[ăa]n /iu.test(person.name) ? 'male' : '')
  const born = birthYear(person) ?? Infinity // an unknown age rules nobody out
  const young = Number(officeDay(nowMs).slice(0, 4)) - born <= oldestParent
  const guess = roles.find((role) => role.sex === '' || (role.sex === sex && (young || role.name === answeredAs)))
  const typed = guess && said[guess.name]?.trim()
  return typed !== undefined && typed !== person.name.trim() ? undefined : guess
}

/** The answers that follow from the applicant's role. */
export function knownAnswers(role: Role | undefined, person: PersonDraft): Said {
  if (role === undefined) return {}
  const known = [
    [role.name, person.name],
    [role.number, saysNone(person.number) ? 'không có' : person.number],
    [role.born, person.born],
  ] as const
  return Object.fromEntries(known.filter(([field, text]) => field !== '' && text.trim() !== ''))
}
