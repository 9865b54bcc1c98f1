// Settings that no register holds, drawn like those that one does: what is in force, a remark, and "Đổi".
import { Button } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { useWords } from '../../base/i18n'
import { Card } from '../../base/ui/Page'
import { Table, type Column } from '../../base/ui/Table'
import css from './setting.module.css'
import { rulesTexts } from './texts'

export type SettingRow = {
  name: string
  /** Empty if nothing is set. */
  value: string
  remark?: ReactNode
  /** Draws the dialog that changes it. */
  dialog: (props: ChangeProps) => ReactNode
}

export type ChangeProps = { title: string; onClose: () => void }

export function SettingRows({ rows }: { rows: SettingRow[] }) {
  const { t } = useWords(rulesTexts)
  const [changing, setChanging] = useState<string>()
  const open = rows.find(({ name }) => name === changing)
  const columns: Column<SettingRow>[] = [
    { id: 'name', header: t('inForce.what'), width: '32%', value: ({ name }) => name },
    {
      id: 'value',
      header: t('inForce.value'),
      cell: ({ value }) =>
        value === '' ? <span className={css.who}>{t('inForce.notSet')}</span> : <b className={css.lines}>{value}</b>,
      detail: ({ remark }) => remark,
    },
    {
      id: 'change',
      header: '',
      kind: 'actions',
      cell: ({ name }) => (
        <Button variant="default" aria-label={t('inForce.changeOf', { name })} onClick={() => setChanging(name)}>
          {t('inForce.change')}
        </Button>
      ),
    },
  ]
  return (
    <Card flush>
      <Table
        hideHeader
        className={css.rows}
        label={t('inForce.value')}
        columns={columns}
        rows={rows}
        rowKey={({ name }) => name}
      />
      {open?.dialog({ title: t('inForce.changeOf', { name: open.name }), onClose: () => setChanging(undefined) })}
    </Card>
  )
}
