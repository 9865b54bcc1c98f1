// Finds somebody at the counter in the list of households, whether she was picked, scanned or typed in.
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { folded, nameKey } from '../../../base/format/fold'
import { showDate } from '../../../base/format/time'
import { useSeesResidents } from '../../people/households/rights'
import type { PersonDraft } from './person'
import { type ResidentCard, residentsCalls } from '../../people/residents/calls'

const pauseMs = 300

const digits = (text: string) => text.replace(/\D/g, '')

export const isSameName = (a: string, b: string) => nameKey(a) !== '' && nameKey(a) === nameKey(b)

/** A name alone is nobody. It takes her identity number too, or else her birth and her hamlet. */
function fits(resident: ResidentCard, { name, number, born, address }: PersonDraft): boolean {
  if (resident.status !== 'present' || !isSameName(resident.name, name)) return false
  if (digits(number) !== '' && resident.number !== '') return digits(resident.number) === digits(number)
  const inHamlet = address.split(',').some((part) => folded(part.trim()) === folded(resident.hamlet))
  return born !== '' && showDate(resident.born) === born && resident.hamlet !== '' && inHamlet
}

/** Returns the words that find her, or nothing while too little is known. */
function wordsFor({ name, number, born }: PersonDraft): string {
  if (name.trim() === '') return ''
  if (digits(number).length >= 9) return digits(number).slice(0, 32)
  return /\d{4}$/.test(born) ? `${name.slice(0, 100)} ${born.slice(-4)}` : ''
}

/** Returns the only resident who fits. A failed search offers nothing, and the officer types as she would have. */
export function useListed(person: PersonDraft, wanted: boolean): ResidentCard | undefined {
  const api = useApi(residentsCalls)
  const enabled = useSeesResidents() && wanted
  const [words] = useDebouncedValue(wordsFor(person), pauseMs)
  const found = useQuery({
    queryKey: ['records', 'residents', 'listed', words],
    queryFn: ({ signal }) => api.findResidents(words, signal),
    enabled: enabled && words !== '',
  }).data
  const fitting = enabled ? (found?.residents ?? []).filter((resident) => fits(resident, person)) : []
  return fitting.length === 1 ? fitting[0] : undefined
}
