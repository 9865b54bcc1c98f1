// Who in a household may be a member's husband or wife. A list gives only each member's relation to the head.
import { folded } from '../../../base/format/fold'
import type { ResidentCard } from '../../people/residents/calls'

/** The relations that marry each other, without accents. */
const couples = [
  [/^chu ho$/, /^(vo|chong|vo\W+chong)$/],
  [/^con( de| trai| gai| ruot| nuoi)?$/, /^(con )?(dau|re)$/],
  [/^chau( noi| ngoai| trai| gai)?$/, /^chau (dau|re)$/],
  [/^(anh|chi|em)( trai| gai| ruot)?$/, /^(anh|chi|em) (dau|re)$/],
  [/^(bo|cha)$/, /^me$/],
] as const

/** Younger members aren't proposed as a parent. */
const youngestParent = 15

const relationOf = (member: ResidentCard) => folded(member.relation).trim()

function areCouple(a: string, b: string): boolean {
  return couples.some(([one, other]) => (one.test(a) && other.test(b)) || (one.test(b) && other.test(a)))
}

/** Empty if neither the list, the identity number nor the relation says. */
function sexOf(member: ResidentCard): string {
  if (member.sex === 'nam' || member.sex === 'nu') return member.sex === 'nam' ? 'male' : 'female'
  const [female, male] = [/\b(vo|me|dau|gai|chi)\b/, /\b(chong|bo|cha|re|trai|anh)\b/].map((words) =>
    words.test(relationOf(member)),
  )
  // The fourth digit of an identity number is odd for a woman.
  const digit = /^\d{3}(\d)\d{8}$/.exec(member.number.replace(/[\s.]/g, ''))?.[1]
  if (digit !== undefined) return Number(digit) % 2 === 1 ? 'female' : 'male'
  return female === male ? '' : female ? 'female' : 'male'
}

/** Returns the members of a sex who may be married to one of them. A daughter-in-law has all the grown sons. */
export function spousesOf(her: ResidentCard, members: ResidentCard[], sex: string, thisYear: number): ResidentCard[] {
  return members.filter(
    (member) =>
      member.status === 'present' &&
      areCouple(relationOf(her), relationOf(member)) &&
      [sex, ''].includes(sexOf(member)) &&
      thisYear - Number(member.born.slice(0, 4)) >= youngestParent,
  )
}
