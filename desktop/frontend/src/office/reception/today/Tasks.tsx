// Records as rows of what has to be done: until when, who, what, and one button for the next step.
import { Button } from '@mantine/core'
import { Fragment, type ReactNode } from 'react'
import { DelayWords } from '../../suggest/Delay'
import type { Collection, Schema, Task } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { useShortcuts } from '../../../base/ui/shortcuts'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { OpenButton, Outstanding, rowSteps } from '../../../feature/record/Outstanding'
import { findField, isTemporary } from '../../../base/schema/fields'
import { StateChip } from '../../submit/state'
import { Chip } from '../../../base/ui/Chip'
import { Card } from '../../../base/ui/Page'
import { Table, type Column, type Insert } from '../../../base/ui/Table'
import css from './today.module.css'
import { dotted } from '../../../base/format/text'
import { holderText } from '../../../feature/record/holder'
import type { Delay } from '../../suggest/calls'
import { recordTexts } from '../../../feature/record/texts'
import type { LeaderRow } from '../../overview/calls'
import { todayTexts } from './texts'
import { useRowStep } from './useRowStep'

type Row = { task: Task; collection: Collection; asked: LeaderRow[] }

type Props = {
  schema: Schema
  title: string
  aside?: ReactNode
  tools?: ReactNode
  tasks: Task[]
  /** What the officer is asked to decide about some of the tasks. It replaces their next step. */
  asked?: LeaderRow[]
  inserts?: Insert[]
  delays?: Delay[] | undefined
  empty: ReactNode
  /** All are of one person, whose name needn't stand in every row. */
  ofOne?: boolean
  children?: ReactNode
}

export function Tasks(props: Props) {
  const { schema, title, aside, tools, tasks, asked = [], inserts, delays, empty, ofOne = false, children } = props
  const { t, label } = useWords(todayTexts)
  useShortcuts({ ArrowDown: () => focusButton(1), ArrowUp: () => focusButton(-1) })
  const rows = tasks.flatMap((task) => {
    const collection = schema.collections.find(({ id }) => id === task.collection)
    return collection === undefined ? [] : [{ task, collection, asked: asked.filter((row) => row.task.id === task.id) }]
  })
  const nameOf = ({ task, collection }: Row) =>
    ofOne
      ? task.code || label(collection.label)
      : task.who || (collection.person === null ? label(collection.label) : t('today.nobody'))
  // A task made from a document or a letter has the same text as its origin, so both rows lead with their register.
  const hasTwin = ({ task }: Row) =>
    task.about !== '' && tasks.some((other) => other.about === task.about && other.collection !== task.collection)
  const columns: Column<Row>[] = [
    { id: 'due', header: t('today.table.due'), kind: 'badge', width: '142px', cell: ({ task }) => <Due {...task} /> },
    {
      id: 'who',
      header: t('today.table.who'),
      primary: true,
      width: '22%',
      cell: (row) => (
        <Link className={css.name} to={paths.record(row.task.collection, row.task.id)}>
          {nameOf(row)}
        </Link>
      ),
      detail: (row) =>
        (ofOne && row.task.code !== '') || (row.task.who !== '' && hasTemporaryCode(row)) ? (
          label(row.collection.label)
        ) : (
          <span data-code>{row.task.code}</span>
        ),
    },
    {
      id: 'what',
      header: t('today.table.what'),
      cell: (row) => (
        <About
          {...row}
          register={hasTwin(row) ? label(row.collection.label) : undefined}
          delay={delays?.find(({ id }) => id === row.task.id)}
        />
      ),
    },
    {
      id: 'next',
      header: t('today.table.next'),
      kind: 'actions',
      cell: (row) => <NextSteps schema={schema} {...row} />,
    },
  ]
  const head = (
    <>
      {tools}
      {aside !== undefined && <span className={css.aside}>{aside}</span>}
    </>
  )
  return (
    <Card title={title} aside={head} flush>
      <Table
        label={title}
        columns={columns}
        rows={rows}
        rowKey={({ task }) => task.id}
        rowProps={({ task }) => ({ 'data-task': task.id })}
        inserts={inserts}
        empty={empty}
        footer={children}
        hideHeader
        plain
      />
    </Card>
  )
}

/** A temporary code tells an officer nothing, so the row names its register instead. */
function hasTemporaryCode({ task, collection }: Row): boolean {
  const field = findField(collection, collection.code ?? '')
  return field !== undefined && isTemporary(field, task.code)
}

/** The next or last row's button, of all such tables on the page. */
function focusButton(step: number) {
  const buttons = Array.from(document.querySelectorAll<HTMLElement>('[data-next]'))
  const row = document.activeElement?.closest('tr, li')
  const now = buttons.findIndex((button) => button === document.activeElement || row?.contains(button))
  const to = now === -1 ? (step > 0 ? 0 : buttons.length - 1) : Math.min(Math.max(now + step, 0), buttons.length - 1)
  buttons[to]?.focus()
}

function Due({ due }: Task) {
  const { label } = useWords()
  return due && <Chip tone={due.late ? 'bad' : due.urgent ? 'wait' : 'plain'}>{label(due)}</Chip>
}

function About({ task, asked, register, delay }: Row & { register: string | undefined; delay: Delay | undefined }) {
  const { t, label } = useWords(recordTexts, todayTexts)
  const { missing, phone, status, submission } = task
  const details = [
    missing.length > 0 && phone && t('today.call', { phone }),
    asked.length === 0 && status && label(status),
    holderText(task, t) ?? task.department,
    ...asked.flatMap(({ why }) => why).map(label),
    submission?.reason,
    ...(submission?.lacks ?? []).map(label),
  ]
  return (
    <>
      <div className={css.about}>
        {task.urgent === true && <Chip tone="bad">{t('ai.urgent')}</Chip>}{' '}
        {register !== undefined && <b>{register}: </b>}
        {procedureText(task.about)}{' '}
        {submission !== undefined && submission.state !== 'unsent' && <StateChip state={submission.state} />}
      </div>
      <small>{dotted(...details)}</small>
      <Outstanding task={task} />
      {delay !== undefined && <DelayWords delay={delay} />}
    </>
  )
}

function NextSteps({ schema, collection, task, asked }: Row & { schema: Schema }) {
  const { label } = useWords()
  const { button, asking } = useRowStep(schema, collection, task)
  const usual = task.next === null ? [] : [task.next]
  const steps = rowSteps(task, asked.length > 0 ? asked.flatMap((row) => row.steps) : usual)
  const Steps = asked.length > 1 ? StepPairs : Fragment
  return (
    <Steps>
      {steps.map((step, i) => (
        // Keyed by its place, a button keeps the focus when its step changes.
        <Button
          key={i}
          variant="default"
          {...(i === 0 && { className: css.next, 'data-next': step.id })}
          {...button(step)}
        >
          {label(step.label)}
        </Button>
      ))}
      {steps.length === 0 && <OpenButton task={task} className={css.next} />}
      {asking}
    </Steps>
  )
}

/** Each decision has a yes and a no, so several decisions get a line each. */
const StepPairs = ({ children }: { children: ReactNode }) => <div className={css.pairs}>{children}</div>
