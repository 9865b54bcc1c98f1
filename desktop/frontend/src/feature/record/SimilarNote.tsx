// While a letter or petition is typed: what the same person has sent before.
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import type { Collection } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { showDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { titleOf } from './naming'
import { recordTexts } from './texts'

type Props = { collection: Collection; person: NonNullable<Collection['person']>; typed: (name: string) => string }

export function SimilarNote({ collection, person, typed }: Props) {
  const { t } = useWords(recordTexts)
  const api = useApi()
  const [name] = useDebouncedValue(typed(person.name).trim(), 250)
  const [phone] = useDebouncedValue(typed(person.phone), 250)
  const { data = [] } = useQuery({
    queryKey: ['similar', collection.id, name, phone],
    queryFn: () => api.similar(collection.id, { [person.name]: name, [person.phone]: phone }),
    enabled: name !== '',
    gcTime: 0,
  })
  if (data.length === 0) return null
  return (
    <Note tone="wait" title={t('links.similar')}>
      {data.slice(0, 3).map((record) => (
        <p key={record.id}>
          {showDay(record.created_ms)} ·{' '}
          <Link to={paths.record(collection.id, record.id)}>{titleOf(record, t).slice(0, 160)}</Link>
        </p>
      ))}
    </Note>
  )
}
