// Says that an identity number is also recorded under another name. The two people are never merged.
import { useDebouncedValue } from '@mantine/hooks'
import { queryOptions, useQuery } from '@tanstack/react-query'
import type { Api } from '../../../base/api/client'
import { useApi } from '../../../base/api/queries'
import type { Person } from '../../../base/api/types'
import { Link } from '../../../base/ui/router'
import { nameKey } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { receptionCalls } from '../../dossiers/reception/calls'
import { householdsPaths } from './paths'
import { householdsTexts } from './texts'

type Named = { name: string; number: string }

/** Shorter numbers are still being typed. */
const shortestNumber = 8

/** Everyone who is recorded with a number. */
export const holdersOf = (api: Api, number: string) =>
  queryOptions({
    queryKey: ['records', 'holders', nameKey(number)],
    queryFn: async () =>
      nameKey(number).length < shortestNumber
        ? []
        : (await api.with(receptionCalls).people(nameKey(number))).filter(
            (found) => nameKey(found.number) === nameKey(number),
          ),
    staleTime: 0,
    gcTime: 0,
  })

/** Accents, letter case, signs and spaces make no other name. */
export const otherThan = (name: string, holders: Person[]) =>
  nameKey(name) === '' ? [] : holders.filter((holder) => nameKey(holder.name) !== nameKey(name))

/** `except` is the record that is being edited, whose former name is nobody else's. */
export function SharedNumber({ name, number, except }: Named & { except?: string | undefined }) {
  const { t } = useWords(householdsTexts)
  const api = useApi()
  const [settled] = useDebouncedValue(number, 250)
  const { data = [] } = useQuery(holdersOf(api, settled))
  const others = otherThan(name, data).filter(({ last, times }) => times > 1 || last.id !== except)
  if (others.length === 0 || settled !== number) return null
  return (
    <Note tone="wait" title={t('reception.sharedNumber', { number })}>
      <p>
        {others.map(({ name: other, last }, i) => (
          <span key={last.id}>
            {i > 0 && ', '}
            <Link to={householdsPaths.person(last.collection, last.id)}>{other}</Link>
          </span>
        ))}
        . {t('reception.sharedNumberHint')}
      </p>
    </Note>
  )
}
