// A register's rows. Work with deadlines has the rows that work has everywhere. Any other register shows the pack's
// columns, with the content first and the number last.
import { useMediaQuery } from '@mantine/hooks'
import type { ReactNode } from 'react'
import type { CollectionProps, Field, Rec, Task } from '../../base/api/types'
import { useNow } from '../../base/api/useNow'
import { dotted } from '../../base/format/text'
import { showStoredSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { findField, shownCode } from '../../base/schema/fields'
import { isNumber } from '../../base/schema/numbers'
import type { FieldSort } from '../../base/schema/search'
import { ProgressChip } from '../../base/ui/Chip'
import { Passage } from '../../base/ui/Passage'
import { paths } from '../../base/ui/router'
import { Table, type Column, type Sort } from '../../base/ui/Table'
import { useUndelivered } from '../../base/ui/Tick'
import { receives } from '../../office/reception/state'
import { useMergedRecords } from '../../people/duplicates/queries'
import { duplicatesFirstTexts } from '../../people/duplicates/texts.first'
import { valueOrYear, valueText } from '../fields/FieldValue'
import { fieldsTexts } from '../fields/texts'
import { sentRecords } from '../network/level'
import { holderText } from '../record/holder'
import { recordTexts } from '../record/texts'
import { WorkTable, type Work, type WorkColumns } from '../record/WorkTable'
import css from './list.module.css'
import { listTexts } from './texts'
import { useSelection, type Selection } from './useSelection'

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
  const select = useSelection(records, selection)
  const columns = useColumns({ schema, collection }, records)
  const { workOf, arrange } = useWork({ schema, collection }, records)
  const shown = whole ? records : records.slice(0, screenful)
  const table = {
    label: label(collection.label),
    sort: { column: sort.field, desc: sort.desc },
    onSort: ({ column, desc }: Sort) => onSort({ field: column, desc }),
    empty,
    footer,
  }
  const rowProps = (id: string) => ({ 'data-selected': selection.selected.includes(id) })
  if (collection.due === undefined)
    return (
      <Table
        {...table}
        columns={[select, ...columns]}
        rows={shown}
        rowKey={({ id }) => id}
        href={({ id }) => paths.record(collection.id, id)}
        onOpen={({ id }) => onOpen(id)}
        rowProps={({ id }) => rowProps(id)}
      />
    )
  const selectWork: Column<Work> = {
    id: select.id,
    header: '',
    kind: 'select',
    width: 'fit',
    heading: select.heading,
    cell: ({ record }, index) => record && select.cell?.(record, index),
  }
  return (
    <WorkTable
      {...table}
      schema={schema}
      rows={shown.map(workOf)}
      arrange={(usual) => [selectWork, ...arrange(usual)]}
      onOpen={({ task }) => onOpen(task.id)}
      rowProps={({ task }) => rowProps(task.id)}
    />
  )
}

function whyUntitled({ locked, secret, erased }: Rec) {
  if (locked === true) return 'record.untitledEncrypted'
  if (secret === true) return 'naming.restricted'
  return (erased?.length ?? 0) > 0 ? 'record.untitledErased' : 'record.untitled'
}

/** Returns the words for a record's values, and for what is amiss with it. */
function useRecordWords({ schema, collection }: CollectionProps) {
  const { t, label, language } = useWords(fieldsTexts, listTexts, recordTexts, duplicatesFirstTexts)
  const merged = useMergedRecords(collection.id)
  const undelivered = useUndelivered()
  const text = (record: Rec, field: Field) => {
    if (field.name === collection.code)
      return shownCode(collection, record) ?? (collection.official === undefined ? null : t('record.noNumber'))
    // Any other field of a restricted record may name somebody.
    if (record.secret === true && !isDate(field) && field.name !== collection.status) return null
    return valueText(schema, field, valueOrYear(record, field), language, t)
  }
  const titleField = findField(collection, collection.title)
  return {
    text,
    title: (record: Rec) =>
      record.damaged === true
        ? t('list.damaged')
        : dotted(record.whose, (titleField && text(record, titleField)) ?? t(whyUntitled(record))),
    merged: (record: Rec) => merged.includes(record.id) && t('duplicates.mark'),
    warnings: (record: Rec) => [
      record.conflicts.length > 0 && t('list.conflicted'),
      ...record.flags.slice(0, 1).map((flag) => label(flag.message)),
      record.damaged !== true && undelivered(record),
    ],
  }
}

const fieldsOf = ({ collection }: CollectionProps, names: (string | null | undefined)[]) =>
  [...new Set(names)].flatMap((name) => findField(collection, name ?? '') ?? [])

/** What provinces have sent names its commune and its province in fields of its own. */
const namesCommunes = ({ collection }: CollectionProps, records: Rec[]) =>
  collection.id !== sentRecords && records.some(({ commune }) => commune !== undefined)

const isDate = ({ type }: Field) => type === 'date' || type === 'datetime'

function useColumns(pack: CollectionProps, records: Rec[]): Column<Rec>[] {
  const { collection } = pack
  const { t, label } = useWords(listTexts)
  const words = useRecordWords(pack)
  const columnOf = (field: Field): Column<Rec> => ({
    id: field.name,
    header: label(field.label),
    value: (record) => words.text(record, field),
    ...(isNumber(field) ? { kind: 'number' } : {}),
    ...(isDate(field) || field.name === collection.code ? { width: 'fit' } : {}),
    ...(field.sortable ? { sortable: 'asc' } : {}),
  })
  const content = (title: Field): Column<Rec> => ({
    ...columnOf(title),
    primary: true,
    cell: (record) => <span className={css.content}>{words.title(record)}</span>,
    detail: (record) => {
      const [merged, amiss] = [words.merged(record), dotted(...words.warnings(record))]
      return (
        <>
          {merged && `${merged} `}
          {amiss !== '' && <span className={css.amiss}>{amiss} </span>}
          <ProgressChip progress={record.progress} />
          {record.secret !== true && <Passage passage={record.passage} />}
        </>
      )
    },
  })
  const commune: Column<Rec> = { id: '_commune', header: t('list.commune'), value: (record) => record.commune }
  const others = collection.columns.filter((name) => name !== collection.title)
  const codeLast = others.toSorted((a, b) => Number(a === collection.code) - Number(b === collection.code))
  return [
    ...fieldsOf(pack, [collection.title]).map(content),
    ...(namesCommunes(pack, records) ? [commune] : []),
    ...fieldsOf(pack, codeLast).map(columnOf),
  ]
}

/** A record that can't be read comes without a task, and still needs a row. */
function taskOf({ task, collection, id, version }: Rec): Task {
  const unknown = { about: '', code: '', who: '', phone: '', due: null, next: null, status: null, missing: [] }
  return (task as Task | undefined) ?? { ...unknown, collection, id, version }
}

/** Returns how a register's records become rows of work, and the columns that its list has. */
function useWork(pack: CollectionProps, records: Rec[]) {
  const { collection } = pack
  const { t, label } = useWords(listTexts, recordTexts)
  const words = useRecordWords(pack)
  const now = useNow()
  // A dossier is found by its name and number, and moves by its status. Other work is known by its subject and holder.
  const isDossier = receives(collection)
  const hasHolder = collection.assigned !== undefined && !isDossier
  // On a small screen, a dossier's number gives its column's room to the procedure.
  const isWide = useMediaQuery('(min-width: 1280px)', false, { getInitialValueInEffect: false })
  const hasNumber = isWide || !isDossier
  const brief = (record: Rec, field: Field) => {
    const value = record.values[field.name]
    const isMoment = field.type === 'datetime' && typeof value === 'string' && now !== null
    return isMoment ? showStoredSince(Date.parse(value), now) : words.text(record, field)
  }
  const { title, consecutive, due, status, assigned, code } = collection
  const elsewhere = [title, consecutive, due, status, assigned, code]
  const facts = fieldsOf(
    pack,
    [collection.person?.name, ...collection.columns].filter((name) => !elsewhere.includes(name)),
  )
  const workOf = (record: Rec): Work => {
    const task = taskOf(record)
    const about = isDossier && record.damaged !== true ? task.about : words.title(record)
    const isOrphaned = !hasHolder && task.holder_left !== undefined
    // Only a dossier has a step left when its work is done: handing over the result.
    const hasStep = record.locked !== true && (isDossier || task.due?.done !== true)
    return {
      task: { ...task, about },
      collection,
      record,
      steps: hasStep && task.next !== null ? [task.next] : [],
      notes: [
        words.merged(record),
        !hasNumber && shownCode(collection, record),
        hasHolder ? task.status && label(task.status) : !isOrphaned && holderText(task, t),
        ...(isDossier ? [] : facts.map((field) => brief(record, field))),
      ],
      warnings: [...words.warnings(record), isOrphaned && holderText(task, t)],
      mark: <ProgressChip progress={record.progress} />,
      reason: <Passage passage={record.passage} />,
    }
  }
  const sorting = (name: string | undefined): Partial<Column<Work>> =>
    findField(collection, name ?? '')?.sortable === true ? { id: name ?? '', sortable: 'asc' } : {}
  const numbers = fieldsOf(pack, [code]).map((field): Column<Work> => ({
    id: field.name,
    header: t('list.number'),
    width: 'fit',
    cell: ({ record }) => <span className={css.number}>{record && words.text(record, field)}</span>,
    ...sorting(field.name),
  }))
  const handling: Column<Work> = {
    id: '_handling',
    header: t('list.handling'),
    width: 'fit',
    cell: ({ task }) =>
      hasHolder ? <Holder task={task} /> : <span className={css.quiet}>{task.status && label(task.status)}</span>,
  }
  const commune: Column<Work> = {
    id: '_commune',
    header: t('list.commune'),
    width: 'fit',
    value: ({ record }) => record?.commune,
  }
  const arrange = ({ who, what, due: deadline, step }: WorkColumns) => [
    ...(isDossier ? [{ ...who, ...sorting(title) }] : []),
    what,
    ...(namesCommunes(pack, records) ? [commune] : []),
    ...(hasNumber ? numbers : []),
    handling,
    { ...deadline, ...sorting(due) },
    step,
  ]
  return { workOf, arrange }
}

function Holder({ task }: { task: Task }) {
  const { t } = useWords(recordTexts)
  const holder = holderText(task, t) ?? task.department
  if (holder === undefined) return task.due?.done !== true && <span className={css.amiss}>{t('links.unassigned')}</span>
  return (
    <span className={task.holder_left === undefined ? css.quiet : css.amiss} title={holder}>
      {holder}
    </span>
  )
}
