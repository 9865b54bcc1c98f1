// What administrators have done, the newest first. It is only read here.
import { TextInput } from '@mantine/core'
import { useState } from 'react'
import { folded } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { Table, type Column } from '../../../base/ui/Table'
import { Part } from '../../../base/ui/Part'
import { useSetting } from '../../../base/api/settings'
import css from '../../../base/ui/settings.module.css'
import { type Acts, auditLogCalls } from './calls'
import { byWhom } from './byWhom'
import { readable } from './sentence'
import { auditLogTexts } from './texts'

/** The log has "machine, office". A server's name often ends with its office's, which is then said once. */
function placeOf(where: string): string {
  const comma = where.lastIndexOf(', ')
  const [machine, office] = [where.slice(0, comma), where.slice(comma + 2)]
  return comma > 0 && folded(machine).endsWith(folded(office)) ? machine : where
}

export function ActsPage() {
  const { t, label } = useWords(auditLogTexts)
  const log = useSetting(auditLogCalls, 'acts')
  const [typed, setTyped] = useState('')
  const { acts, total } = log.data ?? { acts: [], total: 0 }
  const sentence = (act: Acts['acts'][number]) => readable(label(act.sentence), act.about)
  const found = acts.filter((act) =>
    folded([sentence(act), label(act.reason), label(act.kind), act.about, act.where].join(' ')).includes(
      folded(typed.trim()),
    ),
  )
  const columns: Column<Acts['acts'][number]>[] = [
    { id: 'at', header: t('acts.at'), kind: 'moment', value: (act) => act.at_ms, sortable: 'desc' },
    {
      id: 'act',
      header: t('acts.act'),
      primary: true,
      value: sentence,
      detail: (act) => label(act.reason),
    },
    { id: 'why', header: t('sheets.why'), only: 'export', value: (act) => label(act.reason) },
    { id: 'by', header: t('acts.by'), only: 'export', value: (act) => byWhom(act.by, t) },
    { id: 'about', header: t('acts.about'), only: 'export', value: (act) => act.about },
    { id: 'where', header: t('sheets.where'), value: (act) => act.where, cell: (act) => placeOf(act.where) },
  ]
  const search = acts.length > 0 && (
    <TextInput
      className={css.find}
      aria-label={t('acts.find')}
      placeholder={t('acts.find')}
      value={typed}
      onChange={(e) => setTyped(e.currentTarget.value)}
    />
  )
  return (
    <Part title={t('settings.acts')} hint={t('settings.actsHint')} action={search}>
      <Table
        label={t('settings.acts')}
        columns={columns}
        rows={log.data && found}
        error={log.error}
        empty={t(acts.length === 0 ? 'acts.none' : 'acts.nothing')}
        rowKey={(_, index) => index}
        footer={total > acts.length ? t('acts.more', { n: acts.length, total }) : t('acts.verify')}
        exportable
      />
    </Part>
  )
}
