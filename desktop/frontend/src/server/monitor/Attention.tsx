// A commune's list of what needs attention: a row each, with its lateness or its day, and one step.
import { useState } from 'react'
import type { Office } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { dayMs } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { firstState } from '../../base/schema/search'
import { Chip } from '../../base/ui/Chip'
import { Icon, type IconName } from '../../base/ui/icons'
import { Card } from '../../base/ui/Page'
import { Link, paths } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { useListMemory } from '../../feature/list/memory'
import { reportsPaths } from '../../office/reports/paths'
import css from './attention.module.css'
import type { AttentionItem } from './calls'
import { CutDialog, type Lost } from './Lost'
import { Step } from './Step'
import { watchTexts } from './texts'
import { itemsOf, nearText, needDetail, needText } from './words'

const icons: Record<AttentionItem['topic'], IconName> = {
  machine: 'here',
  office: 'office',
  urgent: 'message',
  report: 'table',
  directive: 'flag',
  queue: 'inbox',
  deleted: 'folder',
  calendar: 'calendar',
  counts: 'table',
  access: 'office',
}

type Props = { office: Office; now: number }

export function Attention({ office, now }: Props) {
  const { t } = useWords(watchTexts)
  const [lost, setLost] = useState<Lost | null>(null) // The dialog outlasts the row, to say what was done.
  const items = itemsOf(office)
  const title = t('attention.list')
  const isIncomplete = office.attention_incomplete === true
  const columns: Column<AttentionItem>[] = [
    { id: 'what', header: title, cell: (item) => <What item={item} office={office} now={now} /> },
    {
      id: 'when',
      header: '',
      kind: 'badge',
      width: '170px',
      cell: (item) => <When item={item} office={office} now={now} />,
    },
    {
      id: 'step',
      header: '',
      kind: 'actions',
      width: '130px',
      cell: (item) => <Step office={office} item={item} revoke={setLost} short />,
    },
  ]
  return (
    <Card
      flush
      data-attention
      title={
        <>
          {title} {items.length > 0 && <span className={css.count}>{items.length}</span>}
        </>
      }
    >
      {items.length > 0 && (
        <Table
          hideHeader
          label={title}
          className={css.list}
          columns={columns}
          rows={items}
          rowKey={({ id }) => id}
          rowProps={({ kind }) => ({ 'data-kind': kind })}
        />
      )}
      {(isIncomplete || items.length === 0) && (
        <p className={css.quiet}>{t(isIncomplete ? 'attention.incomplete' : 'attention.nothing')}</p>
      )}
      {lost !== null && <CutDialog machine={lost} close={() => setLost(null)} />}
    </Card>
  )
}

function What({ item, office, now }: Props & { item: AttentionItem }) {
  const { t, label } = useWords(watchTexts)
  const { need, topic, subject = '' } = item
  const reminded = item.reminded_ms !== undefined && t('attention.remindedAt', { at: nearText(item.reminded_ms, now) })
  return (
    <details className={css.what} data-gravity={item.gravity} data-topic={topic}>
      <summary>
        <Icon name={need === undefined && item.gravity !== 'warning' ? icons[topic] : 'warning'} />
        <span>
          <span>{need === undefined ? label(item.text) : needText(need, office, now, t)}</span>{' '}
          <small>{dotted(item.machine, reminded)}</small> <Icon name="down" size={12} />
        </span>
      </summary>
      <p>
        {need === undefined ? label(item.advice) : needDetail(need, office, t)}{' '}
        {topic === 'report' && <Link to={reportsPaths.report(subject)}>{t('attention.openReport')}</Link>}
        {item.records !== undefined && (
          <Records to={item.records} commune={office.code} deleted={topic === 'deleted'} />
        )}
      </p>
    </details>
  )
}

/** Opens what was counted. A register's list takes its filters from memory, and not from its address. */
function Records({ to, commune, deleted }: { to: string; commune: string; deleted: boolean }) {
  const { t } = useWords(watchTexts)
  const { remember } = useListMemory()
  const [path = '', query] = to.split('?')
  const list = paths.list('')
  if (!path.startsWith(list)) return <Link to={to}>{t('attention.openRecords')}</Link>
  const asked = new URLSearchParams(query)
  const only = asked.get('ids')?.split('.')
  const state = { ...firstState(), commune, deleted, ...(only && { only, tab: 'all' as const }) }
  return (
    <Link to={path} onClick={() => remember(path.slice(list.length), state)}>
      {asked.has('some') ? t('attention.openSome', { n: only?.length ?? 0 }) : t('attention.openRecords')}
    </Link>
  )
}

/** Lateness is counted until the last sync, since the work may have been done after it. */
function When({ item: { due_ms: due, since_ms: since }, office, now }: Props & { item: AttentionItem }) {
  const { t } = useWords(watchTexts)
  if (due === undefined) return since !== undefined && <span className={css.day}>{nearText(since, now)}</span>
  const late = (office.synced_ms ?? now) - due
  return (
    <Chip tone="bad">
      {late < dayMs
        ? t('attention.hoursLate', { n: Math.max(1, Math.floor(late / 3_600_000)) })
        : t('attention.daysLate', { n: Math.floor(late / dayMs) })}
    </Chip>
  )
}
