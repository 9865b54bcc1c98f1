// An audit event stores an officer's login and a month's code. The page shows her name and the month.
import type { OfficeOfficer } from '../../base/api/types'
import { showMonth } from '../../base/format/time'

/** `about` is the event's stored subject. That of a sign-in code begins with the officer's login. */
export function readable(sentence: string, about: string, officers: Pick<OfficeOfficer, 'id' | 'name'>[]): string {
  if (about.startsWith('Công bố ')) return sentence.replace(/(?<= )\d{4}-\d{2}(?=[ .])/g, (month) => showMonth(month))
  const officer = officers.find(({ id }) => about.startsWith(`${id}, `))
  if (officer === undefined) return sentence
  const hasNamesake = officers.some(({ id, name }) => name === officer.name && id !== officer.id)
  return sentence.replace(`“${officer.id}”`, () => (hasNamesake ? `${officer.name} (${officer.id})` : officer.name))
}
