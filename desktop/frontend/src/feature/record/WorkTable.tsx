// Records as rows of work, wherever they are listed. A row is one line: who, what, the deadline and the next step.
import { Button } from '@mantine/core'
import type { ComponentProps, ReactNode } from 'react'
import type { Collection, Move, Rec, Schema, Task } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Icon, iconOfRegister, type IconName } from '../../base/ui/icons'
import { paths } from '../../base/ui/router'
import { useSessionControl } from '../../base/ui/session'
import { Table, type Column } from '../../base/ui/Table'
import { todayTexts } from '../../office/dossiers/reception/today/texts'
import { holderText, isHeldOpen } from './holder'
import { namingOf, tellApart } from './naming'
import { rowSteps, sendingBack, useOutstanding } from './Outstanding'
import { recordTexts } from './texts'
import { useRowStep } from './useRowStep'
import css from './work.module.css'

type Words = (string | false | null | undefined)[]

export type Work = {
  task: Task
  collection: Collection
  /** Tells rows apart where a list has one record several times. */
  key?: string
  /** The whole record, where the list has read it. */
  record?: Rec
  /** What the row offers. Each decision has its yes and its no. */
  steps: Move[]
  /** Quiet words after the subject, the most useful first. Only the first is shown, and only if it has room. */
  notes: Words
  /** A note that the list is read for, so that the subject gives way to it. */
  mainNote?: string | false | undefined
  /** The list names the holder in a column of its own. */
  hasHolderColumn?: boolean
  /** What is told only to the pointer and to screen readers, as the further notes are. */
  hints?: Words
  /** What is amiss, apart from what the node calls outstanding. It takes the note's place. */
  warnings?: Words
  /** A chip after the subject. */
  mark?: ReactNode
  /** What to do away from the screen, such as whom to call. It stands with the steps. */
  advice?: string | false
  /** What the row is listed for, such as the words that a search has found. It has a line of its own. */
  reason?: ReactNode
}

/** Makes the rows of tasks that come from several registers. A register that this officer lacks gets none. */
export function workOf<Row extends { task: Task }>(
  schema: Schema,
  rows: Row[],
  describe: (row: Row, collection: Collection) => Omit<Work, 'task' | 'collection'>,
): Work[] {
  return rows.flatMap((row) => {
    const collection = schema.collections.find(({ id }) => id === row.task.collection)
    return collection === undefined ? [] : [{ task: row.task, collection, ...describe(row, collection) }]
  })
}

/** A task's next step, and its sending back if that step approves it. */
export const nextSteps = ({ next, back }: Task) => (next === null ? [] : back === undefined ? [next] : [next, back])

/** Returns a function that describes a task by its usual next step, its status and its holder. */
export function useUsualWork() {
  const { t, label } = useWords(recordTexts)
  return ({ task }: { task: Task }) => ({
    steps: nextSteps(task),
    notes: [
      task.status && label(task.status),
      !task.holder_left && (holderText(task, t) ?? task.department),
      task.code,
    ],
    warnings: [task.holder_left !== undefined && holderText(task, t)],
  })
}

export type WorkColumns = Record<'who' | 'what' | 'due' | 'step', Column<Work>>

type Props = Omit<ComponentProps<typeof Table<Work>>, 'columns' | 'rowKey' | 'href'> & {
  schema: Schema
  /** Chooses the columns, and adds the list's own. A table with this has headings, and fixed widths. */
  arrange?: (columns: WorkColumns) => Column<Work>[]
  /** All rows are about one person, whose name needn't stand in each. */
  ofOne?: boolean
}

export function WorkTable({ schema, arrange, ofOne = false, rowProps, ...table }: Props) {
  const { t, label } = useWords(todayTexts, recordTexts)
  const nameOf = ({ task, collection }: Work) => {
    if (ofOne || task.secret === true) return label(collection.label)
    // Work that is about no citizen goes by its sender or its holder.
    const other = collection.person === null ? (task.sender ?? task.holder) : (task.hamlet ?? t('today.nobody'))
    return namingOf(task, t).name || other || label(collection.label)
  }
  const who = (row: Work) => (
    <RowName icon={arrange === undefined ? iconOfRegister(row.collection.id) : undefined}>{nameOf(row)}</RowName>
  )
  // A list with headings has a column for the numbers.
  const tasks = (table.rows ?? []).map(({ task }) => (arrange === undefined ? task : { ...task, code: '' }))
  const distinctions = tellApart(ofOne ? [] : tasks)
  const me = useSessionControl()?.session.officer.name
  const isHers = tasks.every((task) => task.due?.done === true || holderText(task, t) === me)
  const what = (row: Work) => {
    const { task } = row
    const held = (isHeldOpen(task) && !isHers && row.hasHolderColumn !== true && holderText(task, t)) || ''
    const holder = arrange === undefined && held === nameOf(row) ? '' : held
    const { name, role, applicant } = namingOf(row.task, t)
    const distinction = distinctions.get(row.task.id) ?? ''
    const first = ofOne ? applicant && name : role ? t('naming.onlyApplicant') : applicant
    const notes = [...new Set([first, ...row.notes])].filter(
      (note) =>
        ![holder, ...distinction.split(' · ')].includes(note || '') && (arrange !== undefined || note !== nameOf(row)),
    )
    if (row.mainNote) return <Subject {...{ row, holder }} distinction={row.mainNote} notes={[distinction, ...notes]} />
    return <Subject {...{ row, holder, distinction, notes }} />
  }
  const columns: WorkColumns = {
    who: { id: 'who', header: t('today.table.who'), cell: who },
    what: { id: 'what', header: t('today.table.what'), cell: what },
    due: {
      id: 'due',
      header: t('today.table.due'),
      kind: 'badge',
      width: 'fit',
      cell: (row) => <Due {...row.task} />,
    },
    step: { id: 'step', header: t('today.table.next'), kind: 'actions', cell: (row) => <Steps {...{ schema, row }} /> },
  }
  return (
    <Table
      {...table}
      className={css.work}
      columns={arrange?.(columns) ?? Object.values(columns)}
      hideHeader={arrange === undefined}
      fixed={arrange !== undefined}
      rowKey={({ key, task }) => key ?? task.id}
      href={({ task }) => paths.record(task.collection, task.id)}
      rowProps={(row, index) => ({
        'data-task': row.task.id,
        ...rowProps?.(row, index),
      })}
    />
  )
}

/** The first words of a row. Rows that stand for no record use it too, so that they line up with the others. */
export function RowName({ icon, children }: { icon?: IconName | undefined; children: string }) {
  return (
    <span className={css.name} data-icon={icon} title={children}>
      {icon !== undefined && <Icon name={icon} size={16} />}
      {children}
    </span>
  )
}

type SubjectProps = { row: Work; holder: string; distinction: string; notes: Words }

function Subject({ row: { task, warnings = [], hints = [], mark, reason }, ...words }: SubjectProps) {
  const { t } = useWords(todayTexts, recordTexts)
  const outstanding = useOutstanding(task)
  return (
    <>
      <SubjectLine
        about={namingOf(task, t).about}
        urgent={task.urgent === true && task.due?.done !== true}
        isAwaited={task.approver !== undefined}
        {...{ ...words, outstanding, warnings, mark, hints }}
      />
      {task.secret !== true && reason}
    </>
  )
}

type LineProps = Partial<Pick<Work, 'warnings' | 'mark' | 'notes' | 'hints'>> & {
  about: string
  urgent?: boolean
  distinction?: string
  /** The subject gives way to it. */
  holder?: string
  /** The holder is a sentence about an approver, which gives way to the subject beside a warning. */
  isAwaited?: boolean
  outstanding?: string
}

/**
 * What a row is about, with at most one grey note. A warning that has no room beside it stands below it. The row keeps
 * its height then, so that a warning that comes or goes moves no other row.
 */
export function SubjectLine(props: LineProps) {
  const {
    about,
    urgent = false,
    distinction = '',
    holder = '',
    outstanding = '',
    warnings = [],
    mark,
    notes = [],
    hints = [],
  } = props
  const { t } = useWords(todayTexts)
  const amiss = dotted(outstanding, ...warnings)
  // Beside a warning, even what tells namesakes apart is shown only if it has room.
  const kept = amiss === '' ? distinction : ''
  const note = (amiss === '' ? kept === '' && notes.find(Boolean) : distinction) || ''
  const unseen = dotted(...new Set([...notes, ...hints].filter((words) => ![note, kept, holder].includes(words || ''))))
  const held = holder !== '' && (
    <span className={css.holder} data-holder data-awaited={props.isAwaited === true || undefined}>
      {holder}
    </span>
  )
  return (
    <span className={css.subject} title={dotted(about, kept, note, holder, amiss, unseen)}>
      <span className={css.line}>
        {urgent && <Chip tone="urgent">{t('ai.urgent')}</Chip>}{' '}
        {about !== '' && <span className={css.about}>{about}</span>}{' '}
        {kept !== '' && (
          <span className={css.distinction} data-note>
            {kept}
          </span>
        )}{' '}
        {mark}{' '}
        {note !== '' && (
          <span className={css.note} data-note>
            <span>{note}</span>
          </span>
        )}{' '}
        {unseen !== '' && <span className="visually-hidden">{unseen}</span>} {amiss !== '' && held}
      </span>{' '}
      {amiss === '' && held}
      {amiss !== '' && (
        <span className={css.warning} data-outstanding={outstanding !== '' || undefined}>
          <Icon name="warning" /> {amiss}
        </span>
      )}
    </span>
  )
}

function Due({ due, urgent }: Task) {
  const { label } = useWords()
  if (due === null) return null
  if (due.late || due.urgent || (urgent && !due.done)) return <Chip tone={due.late ? 'bad' : 'wait'}>{label(due)}</Chip>
  return (
    <span className={css.later} title={label(due)}>
      {label(due)}
    </span>
  )
}

function Steps({ schema, row }: { schema: Schema; row: Work }) {
  const { t, label } = useWords(recordTexts)
  const { button, asking } = useRowStep(schema, row.collection, row.task, row.record)
  const steps = rowSteps(row.task, row.steps)
  // Beside each other, a decision's yes and no need few words.
  const decides = steps.length > 1 && steps.some(({ id }) => sendingBack.includes(id))
  // The yes stands last, in one column with the other rows' steps.
  const shown = steps.toSorted((a, b) => Number(sendingBack.includes(b.id)) - Number(sendingBack.includes(a.id)))
  // The node may add an officer's name to the pack's label. A row has room for her given name.
  const shortLabel = (step: Move) => {
    if (decides && sendingBack.includes(step.id)) return t('record.sendBack')
    if (decides && step.id === 'approve') return t('record.approve')
    const [full, usual] = [step, row.collection.moves.find(({ id }) => id === step.id) ?? step].map((move) =>
      label(move.label),
    )
    return full?.startsWith(`${usual} `) ? `${usual} ${full.split(' ').at(-1)}` : full
  }
  return (
    <>
      {Boolean(row.advice) && <span className={css.warning}>{row.advice}</span>}
      {steps.length > 0 && (
        <span className={css.steps} data-many={steps.length > 2}>
          {shown.map((step) => (
            // Keyed by its rank, a button keeps the focus when its step changes.
            <Button
              key={steps.indexOf(step)}
              variant="default"
              title={label(step.label)}
              aria-label={decides ? label(step.label) : undefined}
              data-move={step.id}
              data-next={step === steps[0] ? step.id : undefined}
              {...button(step)}
            >
              {shortLabel(step)}
            </Button>
          ))}
        </span>
      )}
      {asking}
    </>
  )
}
