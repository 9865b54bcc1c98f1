// A register's rows, in columns whose widths never depend on what they hold. Work with deadlines has who or what, the
// number, the holder or the status, and the deadline. Any other register shows the pack's columns, with the content
// first and the number last.
import type { ReactNode } from 'react'
import { useReadOnly } from '../../base/api/queries'
import type { Collection, CollectionProps, Field, Rec, Task } from '../../base/api/types'
import { useNow } from '../../base/api/useNow'
import { dotted } from '../../base/format/text'
import { showStoredSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { findField, listOf, shownCode } from '../../base/schema/fields'
import { isNumber } from '../../base/schema/numbers'
import { filterKind, type FieldSort } from '../../base/schema/search'
import { ProgressChip } from '../../base/ui/Chip'
import { Passage } from '../../base/ui/Passage'
import { paths } from '../../base/ui/router'
import { Table, type Column, type Sort } from '../../base/ui/Table'
import { useUndelivered } from '../../base/ui/Tick'
import { incoming } from '../../office/documents/numbering/doubts'
import { receives } from '../../office/dossiers/reception/state'
import { useMergedRecords } from '../../office/people/duplicates/queries'
import { duplicatesFirstTexts } from '../../office/people/duplicates/texts.first'
import { povertyReviews } from '../../office/people/households/registers'
import { valueOrYear, valueText } from '../fields/FieldValue'
import { fieldsTexts } from '../fields/texts'
import { sentRecords } from '../network/level'
import { shortName } from '../network/shortName'
import { holderText } from '../record/holder'
import { hidesWords } from '../record/naming'
import { recordTexts } from '../record/texts'
import { nextSteps, SubjectLine, WorkTable, type Work, type WorkColumns } from '../record/WorkTable'
import { povertyField } from './derived'
import css from './list.module.css'
import { withSentFields } from './sentFields'
import { outgoing } from '../../office/documents/outgoing/proposals'
import { RowStep } from '../../office/documents/outgoing/RowStep'
import { todayTexts } from '../../office/dossiers/reception/today/texts'
import { listTexts } from './texts'
import { useSelection, type Selection } from './useSelection'

type Props = CollectionProps & {
  records: Rec[]
  /** False draws only the rows that fill a screen. */
  whole: boolean
  /** What the list was asked for. */
  listed: string
  selection: Selection
  sort: FieldSort
  onSort: (sort: FieldSort) => void
  onOpen: (id: string) => void
  empty: ReactNode
  footer: ReactNode
}

const screenful = 12
const selectPx = 40
const stepPx = 160
/** A list with a longer name than this gets a wider column and a second line. */
const longChoice = 20
/** A whole number with a longer heading than this gets a wider column. */
const shortLabel = 8
/** A register with very many columns scrolls sideways before a text gets less than this. */
const leastSharePx = 50

export function RecordTable(props: Props) {
  const { schema, whole, selection, sort, onSort, onOpen, empty, footer } = props
  const { collection, records } = withSentFields(props.collection, props.records)
  const { label } = useWords()
  const select = useSelection(records, selection)
  const columns = useColumns({ schema, collection }, records)
  const { workOf, arrange } = useWork({ schema, collection }, records)
  const shown = whole ? records : records.slice(0, screenful)
  const table = {
    label: label(collection.label),
    steady: props.listed,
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
        fixed
        columns={[{ ...select, width: `${selectPx}px` }, ...columns]}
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
    width: `${selectPx}px`,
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
    if (hidesWords(record) && !isDate(field) && field.name !== collection.status) return null
    if (field.name === collection.assigned && record.task?.holder !== undefined) return record.task.holder
    const value = valueText(schema, field, valueOrYear(record, field), language, t)
    return value ?? (field.name === collection.status && collection.due !== undefined ? t('list.unknown') : null)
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

/** The pixels that a day, a number, a phone or an answer needs. A text has no such width. */
function pixelsOf({ code }: Collection, field: Field, before?: Field): number | undefined {
  if (field.name === code) return 120
  if (/DienThoai/.test(field.name)) return 112
  // The table pads a column that follows a number, which would cut its end off.
  const padding = before && isNumber(before) ? 14 : 0
  if (isDate(field)) return (field.type === 'date' ? 110 : 142) + padding
  if (field.name === povertyField) return 116 + padding
  if (field.list === 'GioiTinh') return 60 + padding
  if (isNumber(field)) return field.type === 'integer' && field.label.vi.length <= shortLabel ? 76 : 116
  return field.type === 'bool' ? 90 : undefined
}

/** A cell may be too narrow for its text, which the pointer then shows. */
const cellText = (text: string | null | undefined, className?: string) =>
  text && (
    <span className={className} title={text}>
      {text}
    </span>
  )

const communeCell = (name: string | undefined) => name && <span title={name}>{shortName(name)}</span>

function useColumns(pack: CollectionProps, records: Rec[]): Column<Rec>[] {
  const { collection } = pack
  const { t, label } = useWords(listTexts, todayTexts)
  const words = useRecordWords(pack)
  // An outgoing document's step or commune takes the room of its signer, and of its kind, which its symbol tells.
  const isOutgoing = collection.id === outgoing
  const hasStep = !useReadOnly(collection) && isOutgoing
  const hasCommune = namesCommunes(pack, records)
  // In a book of certification, the commune takes the room of the signer and of the number of copies.
  const ofBook = hasCommune && collection.copies ? [collection.copies.signer, collection.copies.copies] : []
  // A poverty review goes by its household, so its title, the class, has a column of its own.
  const isReview = collection.id === povertyReviews
  const leftOut = [...(isReview ? [] : [collection.title]), ...ofBook, ...(isOutgoing ? ['Loai', 'NguoiKy'] : [])]
  const names = collection.columns.filter((name) => !leftOut.includes(name))
  const codeLast = names.toSorted((a, b) => Number(a === collection.code) - Number(b === collection.code))
  const [titles, others] = [fieldsOf(pack, [collection.title]), fieldsOf(pack, codeLast)]
  // The texts share what the other columns leave. The title gets the largest share.
  const pixels = others.map((field, i) => pixelsOf(collection, field, others[i - 1]))
  const taken = pixels.reduce<number>((sum, px) => sum + (px ?? 0), selectPx + 14 + (hasStep ? stepPx : 0))
  const hasLongTitle = titles.some(({ type, max }) => type === 'multiline' || max > 200)
  const ofTitle = isOutgoing && !hasStep ? 3.6 : hasLongTitle || isReview ? 2.3 : 1.6
  const isLong = (field: Field) =>
    listOf(pack.schema, field)?.items.some((item) => item.label.vi.length > longChoice) === true
  // She is known by her given name, which comes last and so mustn't be cut.
  const isOfficer = (field: Field) =>
    listOf(pack.schema, field)?.records === 'officers' || field.name === collection.assigned
  const weightOf = (field: Field) =>
    isOfficer(field) || field.label.vi.length > longChoice
      ? 1.6
      : filterKind(pack.schema, field) === 'choice' && !isLong(field)
        ? 1
        : 1.3
  const texts = others.filter((_, i) => pixels[i] === undefined)
  const shares = texts.reduce((sum, field) => sum + weightOf(field), Number(hasCommune) + ofTitle)
  const share = (weight: number) =>
    `calc(max(100cqw - ${taken + 1}px, ${shares * leastSharePx}px) * ${weight / shares})`
  const columnOf = (field: Field): Column<Rec> => ({
    id: field.name,
    header: label(field.label),
    cell: (record) => cellText(words.text(record, field), isLong(field) || isOfficer(field) ? css.wraps : undefined),
    ...(field.sortable ? { sortable: 'asc' } : {}),
  })
  const content = (title: Field): Column<Rec> => ({
    ...(isReview ? { id: '_whose' } : columnOf(title)),
    header: isReview
      ? t('list.household')
      : dotted(records.some(({ whose }) => whose) && t('list.who'), label(title.label)),
    primary: true,
    width: share(ofTitle),
    // Settings and long titles often differ only in their last words, so those may take a second line.
    cell: (record) => (
      <div data-wraps={collection.place === 'settings' || hasLongTitle || undefined}>
        <SubjectLine
          about={(isReview && record.whose) || words.title(record)}
          distinction={words.merged(record) || (record.whose_details ?? '')}
          warnings={words.warnings(record)}
          mark={<ProgressChip inRow progress={record.progress} />}
        />
      </div>
    ),
    detail: ({ secret, passage }) => secret !== true && passage !== undefined && <Passage passage={passage} />,
  })
  const other = (field: Field, i: number): Column<Rec> => {
    // The last column holds the page's margin too.
    const px = pixels[i] && pixels[i] + (i === others.length - 1 ? 14 : 0)
    return {
      ...columnOf(field),
      width: px ? `${px}px` : share(weightOf(field)),
      ...(isNumber(field) ? { kind: 'number' } : {}),
    }
  }
  const commune: Column<Rec> = {
    id: '_commune',
    header: t('list.commune'),
    width: share(1),
    cell: (record) => communeCell(record.commune),
  }
  const step: Column<Rec> = {
    id: '_step',
    header: t('today.table.next'),
    kind: 'actions',
    width: `${stepPx}px`,
    cell: (record) => <RowStep {...pack} record={record} task={taskOf(record)} />,
  }
  return [...titles.map(content), ...(hasCommune ? [commune] : []), ...others.map(other), ...(hasStep ? [step] : [])]
}

/** A record that can't be read comes without a task, and still needs a row. */
function taskOf({ task, collection, id, version }: Rec): Task {
  const unknown = { about: '', code: '', who: '', phone: '', due: null, next: null, status: null, missing: [] }
  return (task as Task | undefined) ?? { ...unknown, collection, id, version }
}

/** Returns how a register's records become rows of work, and the columns that its list has. */
function useWork(pack: CollectionProps, records: Rec[]) {
  const { collection } = pack
  const { t, label, language } = useWords(listTexts, recordTexts)
  const words = useRecordWords(pack)
  const now = useNow()
  // A dossier is found by its name and number, and moves by its status. Other work is known by its subject and holder.
  const isDossier = receives(collection)
  const hasHolder = collection.assigned !== undefined && !isDossier
  const readOnly = useReadOnly(collection)
  const brief = (record: Rec, field: Field) => {
    const value = record.values[field.name]
    const isMoment = field.type === 'datetime' && typeof value === 'string' && now !== null
    return isMoment ? showStoredSince(Date.parse(value), now) : words.text(record, field)
  }
  const { title, consecutive, due, status, assigned, code } = collection
  const elsewhere = [title, consecutive, due, status, assigned, code]
  const senders = fieldsOf(pack, collection.id === incoming ? ['CoQuan'] : [])
  const facts = fieldsOf(pack, [collection.person?.name, ...collection.columns]).filter(
    (field) => !elsewhere.includes(field.name) && !senders.includes(field),
  )
  const workOf = (record: Rec): Work => {
    const task = taskOf(record)
    const about = isDossier && record.damaged !== true ? task.about : words.title(record)
    const isOrphaned = !hasHolder && task.holder_left !== undefined
    // Only a dossier has a step left when its work is done: handing over the result.
    const hasStep = record.locked !== true && (isDossier || task.due?.done !== true)
    const isAllDone = task.due?.done === true && record.progress?.done === record.progress?.total
    return {
      task: { ...task, about },
      collection,
      record,
      steps: hasStep ? nextSteps(task) : [],
      hasHolderColumn: hasHolder,
      notes: [
        words.merged(record),
        hasHolder ? task.status && label(task.status) : !isOrphaned && holderText(task, t),
        ...(isDossier ? [] : facts.map((field) => brief(record, field))),
      ],
      warnings: [...words.warnings(record), isOrphaned && holderText(task, t)],
      mark: !isAllDone && <ProgressChip inRow progress={record.progress} />,
      reason: <Passage passage={record.passage} />,
    }
  }
  const sorting = (name: string | undefined): Partial<Column<Work>> =>
    findField(collection, name ?? '')?.sortable === true ? { id: name ?? '', sortable: 'asc' } : {}
  const heading = (name: string | null) => fieldsOf(pack, [name]).map((field) => label(field.label))[0]
  const sender = (field: Field): Column<Work> => ({
    id: field.name,
    header: t('list.sender'),
    width: 'clamp(124px, 14cqw, 220px)',
    cell: ({ record }) => record && cellText(words.text(record, field)),
    ...sorting(field.name),
  })
  const number = (field: Field): Column<Work> => ({
    id: field.name,
    header: t('list.number'),
    width: isDossier ? '110px' : consecutive === undefined ? '130px' : '76px',
    cell: ({ record }) => record && <RecordNumber code={words.text(record, field) ?? ''} />,
    ...sorting(field.name),
  })
  const handling: Column<Work> = {
    id: '_handling',
    header: hasHolder ? t('list.holder') : (heading(status) ?? ''),
    width: hasHolder ? `clamp(${senders.length > 0 ? 136 : 172}px, 14cqw, 200px)` : 'clamp(116px, 13cqw, 200px)',
    cell: ({ task, record }) => {
      if (!hasHolder) return cellText(task.status && label(task.status), css.quiet)
      // Nobody can hold a document that is still on its way, or that the clerk hasn't registered.
      const isUnregistered = collection.id === incoming && !task.holder && !task.due && !record?.values.SoDen
      return isUnregistered ? cellText(t('list.unregistered'), css.quiet) : <Holder task={task} />
    },
  }
  const commune: Column<Work> = {
    id: '_commune',
    header: t('list.commune'),
    width: 'clamp(120px, 13cqw, 200px)',
    cell: ({ record }) => communeCell(record?.commune),
  }
  const arrange = ({ who, what, due: deadline, step }: WorkColumns): Column<Work>[] => [
    ...(isDossier ? [{ ...who, header: t('list.who'), width: 'clamp(176px, 17cqw, 240px)', ...sorting(title) }] : []),
    {
      ...what,
      ...(senders.length > 0 || ['petitions', 'tasks'].includes(collection.id) ? { cell: wrapped(what) } : {}),
      header: isDossier ? t('list.procedure') : (heading(title) ?? what.header),
    },
    ...senders.map(sender),
    ...(namesCommunes(pack, records) ? [commune] : []),
    ...fieldsOf(pack, [code]).map(number),
    ...(hasHolder || status !== null ? [handling] : []),
    { ...deadline, width: readOnly ? '150px' : 'clamp(120px, 12cqw, 170px)', ...sorting(due) },
    ...(readOnly ? [] : [{ ...step, width: `clamp(${language === 'en' ? 192 : 164}px, 16cqw, 220px)` }]),
  ]
  return { workOf, arrange }
}

/** An incoming document's subject is long and its row has many columns, so the subject may take a second line. */
const wrapped =
  ({ cell }: Column<Work>): NonNullable<Column<Work>['cell']> =>
  (row, index) => <div data-wraps>{cell?.(row, index)}</div>

/** A dossier is known by its day and serial. The office's own letters before them are the same in every row. */
function RecordNumber({ code }: { code: string }) {
  const [, office, rest = code] = /^(.+-)(\d{6}-\d+)$/.exec(code) ?? []
  return (
    <span className={css.quiet} title={code}>
      {office !== undefined && <span className={css.office}>{office}</span>}
      {rest}
    </span>
  )
}

function Holder({ task }: { task: Task }) {
  const { t } = useWords(recordTexts)
  const holder = holderText(task, t) ?? task.department
  if (holder === undefined) return task.due?.done !== true && cellText(t('links.unassigned'), css.amiss)
  // Words around a name need a second line, or else they would be cut off.
  const wraps = task.approver !== undefined || task.holder_left !== undefined ? css.wraps : ''
  return cellText(holder, `${task.holder_left === undefined ? css.quiet : css.amiss} ${wraps}`)
}
