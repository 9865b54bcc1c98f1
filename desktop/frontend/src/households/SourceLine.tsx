// Says whose list a page's data are a copy of, and how old it is.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../api/queries'
import type { ListSource } from '../api/residents'
import { showDate } from '../format/time'
import { useWords } from '../i18n'
import css from './households.module.css'
import { useSeesResidents } from './rights'

const listKinds: Record<string, ListSource['kind']> = {
  households: 'residents',
  residents: 'residents',
  poverty_reviews: 'poverty',
  payments: 'payments',
}

/** The sentence for a register. It is empty for other registers, and while no list was imported. */
export function useSource(collection: string): string {
  const { t } = useWords()
  const api = useApi()
  const kind = listKinds[collection]
  const sources = useQuery({
    queryKey: ['records', 'resident sources'],
    queryFn: api.residentSources,
    enabled: useSeesResidents() && kind !== undefined,
  })
  const list = sources.data?.lists.find((known) => known.kind === kind)
  return list === undefined
    ? ''
    : t(`residents.source.${list.kind}`, { source: list.source, date: showDate(list.date) })
}

export function SourceLine({ collection }: { collection: string }) {
  const source = useSource(collection)
  return source === '' ? null : <p className={css.quiet}>{source}</p>
}
