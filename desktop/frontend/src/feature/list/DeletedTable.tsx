// A register's deleted records, the newest deletion first: who deleted which, when, and the way back.
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useExistence, useWithheld } from '../../base/api/queries'
import type { CollectionProps, Rec } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { paths } from '../../base/ui/router'
import { useWords } from '../../base/i18n'
import { shownCode } from '../../base/schema/fields'
import { focusHeading } from '../../base/ui/focus'
import { Table, type Column } from '../../base/ui/Table'
import css from './list.module.css'
import { dotted } from '../../base/format/text'
import { recordTexts } from '../record/texts'
import { titleOf } from '../record/naming'
import { listTexts } from './texts'

type Props = CollectionProps & {
  records: Rec[]
  listed: string
  readOnly: boolean
  onOpen: (id: string) => void
  footer: ReactNode
}

export function DeletedTable({ collection, records, listed, readOnly, onOpen, footer }: Props) {
  const { t, label } = useWords(listTexts, recordTexts)
  const notice = useNotice()
  const mayRestore = !useWithheld(collection.id, 'delete') && !readOnly
  const existence = useExistence((record) => {
    notice(t('deleted.restored'), titleOf(record, t))
    focusHeading() // the button is gone with its row
  })
  const columns: Column<Rec>[] = [
    {
      id: 'title',
      header: label(collection.label),
      cell: (record) => (
        <span className={css.content}>{record.damaged === true ? t('list.damaged') : titleOf(record, t)}</span>
      ),
      detail: (record) => dotted(record.commune, shownCode(collection, record)),
    },
    { id: 'at', header: t('deleted.at'), kind: 'moment', value: ({ deleted }) => deleted?.at_ms },
    {
      id: 'by',
      header: t('deleted.by'),
      value: ({ deleted }) => deleted?.officer,
      detail: ({ deleted }) => deleted?.device_name,
    },
    {
      id: 'restore',
      header: '',
      kind: 'actions',
      cell: (record) =>
        mayRestore &&
        record.damaged !== true && (
          <Button
            variant="default"
            aria-label={t('deleted.restoreNamed', { title: titleOf(record, t) })}
            onClick={() => !existence.isPending && existence.mutate({ to: 'restore', of: record })}
          >
            {t('deleted.restore')}
          </Button>
        ),
    },
  ]
  return (
    <Table
      data-deleted-list
      label={t('deleted.filter')}
      steady={listed}
      columns={columns}
      rows={records}
      rowKey={({ id }) => id}
      href={({ id }) => paths.record(collection.id, id)}
      onOpen={({ id }) => onOpen(id)}
      error={existence.error}
      empty={t('deleted.none')}
      footer={footer}
    />
  )
}
