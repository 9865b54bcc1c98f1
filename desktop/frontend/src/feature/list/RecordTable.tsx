// A register's rows. Work with deadlines shows when it is due, what it is, who has it and its next step. Any other
// register shows the pack's columns. Either way the content comes first, and the number last.
import { Button } from '@mantine/core'
import { Fragment, useRef, type ReactNode } from 'react'
import type { CollectionProps, Field, Move, Rec } from '../../base/api/types'
import { paths } from '../../base/ui/router'
import { useMergedRecords } from '../../people/duplicates/queries'
import { valueOrYear, valueText } from '../fields/FieldValue'
import { showStoredSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { receives } from '../../office/reception/state'
import { sentRecords } from '../network/level'
import { useTakeStep } from '../record/NextSteps'
import { isOutstanding, OpenButton, Outstanding } from '../record/Outstanding'
import { findField, shownCode } from '../../base/schema/fields'
import { isNumber } from '../../base/schema/numbers'
import type { FieldSort } from '../../base/schema/search'
import { Chip, ProgressChip } from '../../base/ui/Chip'
import { Passage } from '../../base/ui/Passage'
import { Table, type Column } from '../../base/ui/Table'
import { useUndelivered } from '../../base/ui/Tick'
import { dotted } from '../../base/format/text'
import css from './list.module.css'
import { useSelection, type Selection } from './useSelection'
import { holderText } from '../record/holder'
import { fieldsTexts } from '../fields/texts'
import { recordTexts } from '../record/texts'
import { todayTexts } from '../../office/reception/today/texts'
import { duplicatesFirstTexts } from '../../people/duplicates/texts.first'
import { listTexts } from './texts'

type Props = CollectionProps & {
  records: Rec[]
  /** False draws only the rows that fill a screen. */
  whole: boolean
  selection: Selection
  sort: FieldSort
  onSort: (sort: FieldSort) => void
  onOpen: (id: string) => void
  empty: ReactNode
  footer: ReactNode
}

const screenful = 12

export function RecordTable(props: Props) {
  const { schema, collection, records, whole, selection, sort, onSort, onOpen, empty, footer } = props
  const { label } = useWords()
  const columns = [useSelection(records, selection), ...useColumns({ schema, collection }, records)]
  return (
    <Table
      label={label(collection.label)}
      columns={columns}
      rows={whole ? records : records.slice(0, screenful)}
      rowKey={({ id }) => id}
      href={({ id }) => paths.record(collection.id, id)}
      onOpen={({ id }) => onOpen(id)}
      rowProps={(record) => ({
        tone: isUrgent(record) ? 'urgent' : undefined,
        'data-selected': selection.selected.includes(record.id),
      })}
      sort={{ column: sort.field, desc: sort.desc }}
      onSort={({ column, desc }) => onSort({ field: column, desc })}
      empty={empty}
      footer={footer}
    />
  )
}

const isUrgent = ({ task }: Rec) => task?.urgent === true && task.due?.done !== true

function whyUntitled({ locked, erased }: Rec) {
  if (locked === true) return 'record.untitledEncrypted'
  return (erased?.length ?? 0) > 0 ? 'record.untitledErased' : 'record.untitled'
}

const isDate = ({ type }: Field) => type === 'date' || type === 'datetime'

function useColumns({ schema, collection }: CollectionProps, records: Rec[]): Column<Rec>[] {
  const { t, label, language } = useWords(fieldsTexts, listTexts, todayTexts, duplicatesFirstTexts)
  const now = useNow()
  const merged = useMergedRecords(collection.id)
  const text = (record: Rec, field: Field) =>
    field.name === collection.code
      ? (shownCode(collection, record) ?? (collection.official === undefined ? null : t('record.noNumber')))
      : valueText(schema, field, valueOrYear(record, field), language, t)
  const brief = (record: Rec, field: Field) => {
    const value = record.values[field.name]
    const isMoment = field.type === 'datetime' && typeof value === 'string' && now !== null
    return isMoment ? showStoredSince(Date.parse(value), now) : text(record, field)
  }
  const columnOf = (field: Field): Column<Rec> => ({
    id: field.name,
    header: label(field.label),
    value: (record) => text(record, field),
    ...(isNumber(field) ? { kind: 'number' } : {}),
    ...(isDate(field) || field.name === collection.code ? { width: 'fit' } : {}),
    ...(field.sortable ? { sortable: 'asc' } : {}),
  })
  const fieldsOf = (names: (string | null | undefined)[]) =>
    [...new Set(names)].flatMap((name) => findField(collection, name ?? '') ?? [])
  const others = collection.columns.filter((name) => name !== collection.title && name !== collection.code)
  const code = collection.columns.filter((name) => name === collection.code && name !== collection.title)
  const content = (facts: Field[]) =>
    fieldsOf([collection.title]).map((title): Column<Rec> => ({
      ...columnOf(title),
      primary: true,
      cell: (record) => (
        <span className={css.content}>
          {record.damaged === true
            ? t('list.damaged')
            : dotted(record.whose, text(record, title) ?? t(whyUntitled(record)))}
        </span>
      ),
      detail: (record) => (
        <Facts
          record={record}
          facts={[
            ...facts.map((field) => brief(record, field)),
            merged.includes(record.id) ? t('duplicates.mark') : null,
          ]}
          code={shownCode(collection, record)}
        />
      ),
    }))
  const commune: Column<Rec> = { id: '_commune', header: t('list.commune'), value: (record) => record.commune }
  // What provinces have sent names its commune and its province in fields of its own.
  const filled = collection.id !== sentRecords && records.some((one) => one.commune !== undefined) ? [commune] : []

  const due = findField(collection, collection.due ?? '')
  if (due === undefined) return [...content([]), ...filled, ...fieldsOf([...others, ...code]).map(columnOf)]

  const elsewhere = [collection.title, collection.consecutive, collection.due, collection.status, collection.assigned]
  const facts = [collection.person?.name, ...others, ...code].filter((name) => !elsewhere.includes(name))
  return [
    { ...columnOf(due), header: t('remind.due'), kind: 'badge', cell: (record) => <Deadline record={record} /> },
    ...content(fieldsOf(facts)),
    ...filled,
    {
      id: '_handling',
      header: t('list.handling'),
      width: '22%',
      cell: (record) => (
        <Handling record={record} needsHolder={collection.assigned !== undefined && !receives(collection)} />
      ),
    },
    { id: '_step', header: '', kind: 'actions', cell: (record) => <NextStep {...{ schema, collection, record }} /> },
  ]
}

/** The line below a record's content: its other columns, and whatever is amiss with it. */
function Facts({ record, facts, code }: { record: Rec; facts: (string | null)[]; code: string | null }) {
  const { t, label } = useWords(listTexts)
  const undelivered = useUndelivered()
  const amiss = [
    record.conflicts.length > 0 ? t('list.conflicted') : null,
    ...record.flags.slice(0, 1).map((flag) => label(flag.message)),
    record.damaged === true ? null : undelivered(record),
  ].filter(Boolean)
  const plain = facts.filter(Boolean)
  return (
    <>
      {plain.map((fact, i) => (
        <Fragment key={i}>
          {i > 0 && ' · '}
          {fact === code ? <span data-code>{fact}</span> : fact}
        </Fragment>
      ))}
      {plain.length > 0 && amiss.length > 0 && ' · '}
      {amiss.length > 0 && <span className={css.amiss}>{amiss.join(' · ')}</span>}
      {record.progress && ' '}
      <ProgressChip progress={record.progress} />
      <Outstanding task={record.task} />
      <Passage passage={record.passage} />
    </>
  )
}

function Deadline({ record }: { record: Rec }) {
  const { t, label } = useWords(todayTexts)
  const due = record.task?.due ?? null
  if (isUrgent(record))
    return (
      <>
        <Chip tone="urgent">{t('ai.urgent')}</Chip>
        {due !== null && <small>{label(due)}</small>}
      </>
    )
  if (due === null) return null
  return due.late || due.urgent ? <Chip tone={due.late ? 'bad' : 'wait'}>{label(due)}</Chip> : label(due)
}

function Handling({ record: { task }, needsHolder }: { record: Rec; needsHolder: boolean }) {
  const { t, label } = useWords(recordTexts)
  if (task === undefined) return null
  const status = task.status && label(task.status)
  if (task.holder_left !== undefined)
    return (
      <>
        <span className={css.amiss}>{holderText(task, t)}</span>
        <small>{status}</small>
      </>
    )
  const holder = task.holder ?? task.department
  if (holder === undefined && (!needsHolder || task.due?.done === true)) return status
  return (
    <>
      {holder ?? <span className={css.amiss}>{t('links.unassigned')}</span>}
      {task.approver?.waiting !== true && <small>{status}</small>}
      {task.approver !== undefined && <small>{holderText(task, t)}</small>}
    </>
  )
}

function NextStep({ schema, collection, record }: CollectionProps & { record: Rec }) {
  const { label } = useWords()
  const rowBelow = useRef<HTMLElement>(null)
  const { take, asking } = useTakeStep({
    schema,
    collection,
    record,
    task: record.task,
    // The row may leave the list, so the keyboard goes on from the next one.
    onDone: () => setTimeout(() => rowBelow.current?.focus()),
  })
  const next = record.task?.next as Move | null | undefined
  if (record.locked === true) return null
  if (record.task && isOutstanding(record.task)) return <OpenButton task={record.task} />
  // Only a dossier has a step left when its work is done: handing over the result.
  if (!next || (record.task?.due?.done === true && !receives(collection))) return null
  return (
    <>
      <Button
        variant={isUrgent(record) ? 'filled' : 'default'}
        onClick={({ currentTarget, detail }) => {
          if (detail > 1) return // the button may already be that of the following step
          rowBelow.current = currentTarget.closest('tr')?.nextElementSibling?.querySelector('[data-row]') ?? null
          take(next)
        }}
      >
        {label(next.label)}
      </Button>
      {asking}
    </>
  )
}
