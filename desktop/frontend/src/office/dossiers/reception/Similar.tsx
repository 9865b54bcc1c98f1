import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import type { Collection } from '../../../base/api/types'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { Link, paths } from '../../../base/ui/router'
import css from './reception.module.css'
import { toValues, type Draft } from './state'
import { receptionTexts } from './texts'

/** The same person with the same request that is still open. */
export function Similar({ collection, draft }: { collection: Collection; draft: Draft }) {
  const { t } = useWords(receptionTexts)
  const api = useApi()
  const { name, number, phone } = draft.person
  const asked = draft.what !== '' && name.trim() !== ''
  const found = useQuery({
    queryKey: ['records', collection.id, 'similar', draft.code, draft.what, name, number, phone],
    queryFn: () => api.similar(collection.id, toValues(collection, draft, undefined, undefined, 0)),
    enabled: asked,
  }).data
  if (!asked || found === undefined || found.length === 0) return null
  return (
    <Note tone="wait" title={t('reception.similar')}>
      <ul className={css.odd}>
        {found.map((record) => (
          <li key={record.id}>
            <Link to={paths.record(collection.id, record.id)}>
              {String(record.values[collection.code ?? ''] ?? record.title)}, {showMoment(record.created_ms)}
            </Link>
          </li>
        ))}
      </ul>
    </Note>
  )
}
