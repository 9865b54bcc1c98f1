// Says whose list a page's data are a copy of, and how old it is.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import css from '../households/households.module.css'
import { showListDates } from './residents'
import { useSeesResidents } from '../households/rights'
import { type ListSource, residentsCalls } from './calls'
import { residentsTexts } from './texts'

const listKinds: Record<string, ListSource['kind']> = {
  households: 'residents',
  residents: 'residents',
  poverty_reviews: 'poverty',
  payments: 'payments',
}

/** The sentence for a register, or for one hamlet's part. It is empty for other registers, and without a list. */
export function useSource(collection: string, hamlet = ''): string {
  const { t } = useWords(residentsTexts)
  const api = useApi(residentsCalls)
  const kind = listKinds[collection]
  const sources = useQuery({
    queryKey: ['records', 'resident sources', hamlet],
    queryFn: () => api.residentSources(hamlet),
    enabled: useSeesResidents() && kind !== undefined,
  })
  const list = sources.data?.lists.find((known) => known.kind === kind)
  return list === undefined
    ? ''
    : t(`residents.source.${list.kind}`, { source: list.source, date: showListDates(t, list.date, list.latest) })
}

export function SourceLine({ collection, hamlet }: { collection: string; hamlet?: string | undefined }) {
  const source = useSource(collection, hamlet)
  return source === '' ? null : <p className={css.quiet}>{source}</p>
}
