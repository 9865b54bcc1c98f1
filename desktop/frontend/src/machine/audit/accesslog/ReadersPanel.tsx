// On a record's page, for leaders: who has opened it on this machine.
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import type { Collection, Rec } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Icon } from '../../../base/ui/icons'
import { Table } from '../../../base/ui/Table'
import history from '../../../feature/record/history.module.css'
import css from './access.module.css'
import { useAccessColumns, useReadsAccessLog } from './columns'
import { accessLogCalls } from './calls'
import { accessLogFirstTexts } from './texts.first'

/** The log is searched only when the panel is unfolded, because that reads half a year of lines. */
export function ReadersPanel({ collection, record }: { collection: Collection; record: Rec }) {
  const { t } = useWords(accessLogFirstTexts)
  const api = useApi(accessLogCalls)
  const [open, setOpen] = useState(false)
  const columns = useAccessColumns()
  const readers = useQuery({
    queryKey: ['access', collection.id, record.id],
    queryFn: () => api.readers(collection.id, record.id),
    enabled: open,
  })
  if (!useReadsAccessLog() || collection.place === 'settings' || record.deleted !== undefined) return null
  return (
    <section className={css.readers}>
      <button type="button" className={history.toggle} aria-expanded={open} onClick={() => setOpen(!open)}>
        <Icon name={open ? 'down' : 'right'} /> {t('access.readers')}
      </button>
      {open && (
        <Table
          label={t('access.readers')}
          columns={columns}
          rows={readers.data?.lines}
          error={readers.error}
          empty={t('access.none')}
          rowKey={(_, index) => index}
        />
      )}
    </section>
  )
}
