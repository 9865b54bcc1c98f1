// Records as rows of what has to be done: until when, who, what, and one button for the next step.
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { DelayWords } from '../ai/Delay'
import type { Delay } from '../api/suggestions'
import type { Collection, Schema, Task } from '../api/types'
import { Link, navigate, paths } from '../app/router'
import { useShortcuts } from '../app/shortcuts'
import { useWords } from '../i18n'
import { useTakeStep } from '../record/NextSteps'
import { StateChip } from '../submit/state'
import { Chip } from '../ui/Chip'
import css from './today.module.css'

type Props = {
  schema: Schema
  title: string
  aside?: ReactNode
  tools?: ReactNode
  tasks: Task[]
  delays?: Delay[] | undefined
  empty: ReactNode
  /** All are of one person, whose name needn't stand in every row. */
  ofOne?: boolean
  children?: ReactNode
}

export function Tasks({ schema, title, aside, tools, tasks, delays, empty, ofOne = false, children }: Props) {
  const { t } = useWords()
  useShortcuts({ ArrowDown: () => focusButton(1), ArrowUp: () => focusButton(-1) })
  return (
    <section className={css.card}>
      <div className={css.cardHead}>
        <h2>{title}</h2>
        {tools}
        {aside !== undefined && <span>{aside}</span>}
      </div>
      {tasks.length === 0 ? (
        <p className={css.empty}>{empty}</p>
      ) : (
        <table className={css.tasks}>
          <colgroup>
            <col className={css.due} />
            <col className={css.who} />
            <col />
            <col className={css.next} />
          </colgroup>
          <thead className="visually-hidden">
            <tr>
              <th>{t('today.table.due')}</th>
              <th>{t('today.table.who')}</th>
              <th>{t('today.table.what')}</th>
              <th>{t('today.table.next')}</th>
            </tr>
          </thead>
          <tbody>
            {tasks.map((task) => {
              const collection = schema.collections.find(({ id }) => id === task.collection)
              return collection === undefined ? null : (
                <Row
                  key={task.id}
                  schema={schema}
                  collection={collection}
                  task={task}
                  delay={delays?.find(({ id }) => id === task.id)}
                  ofOne={ofOne}
                />
              )
            })}
          </tbody>
        </table>
      )}
      {children}
    </section>
  )
}

function focusBeside(id: string) {
  const rows = Array.from(document.querySelectorAll<HTMLElement>('[data-task]'))
  const at = rows.findIndex((row) => row.dataset.task === id)
  const beside = rows[at + 1] ?? rows[at - 1]
  // After the dialog, which gives the focus back to the button that opened it.
  setTimeout(() => beside?.querySelector<HTMLElement>('[data-next]')?.focus())
}

/** The next or last row's button, of all such tables on the page. */
function focusButton(step: number) {
  const buttons = Array.from(document.querySelectorAll<HTMLElement>('[data-next]'))
  const now = buttons.findIndex((button) => button === document.activeElement)
  const to = now === -1 ? (step > 0 ? 0 : buttons.length - 1) : Math.min(Math.max(now + step, 0), buttons.length - 1)
  buttons[to]?.focus()
}

function Row({
  schema,
  collection,
  task,
  delay,
  ofOne,
}: {
  schema: Schema
  collection: Collection
  task: Task
  delay: Delay | undefined
  ofOne: boolean
}) {
  const { t, label } = useWords()
  // Its row goes: the hands stay on the keyboard, at the next one.
  const { take, asking } = useTakeStep({
    schema,
    collection,
    record: task,
    whose: task.who === '' ? task.code : task.who,
    onDone: () => focusBeside(task.id),
  })
  const { next } = task
  const act = () => (next === null ? navigate(paths.record(task.collection, task.id)) : take(next))
  const [name, below] = ofOne
    ? [task.code, label(collection.label)]
    : [task.who !== '' ? task.who : collection.person === null ? label(collection.label) : t('today.nobody'), task.code]
  const waits = [
    task.phone === '' ? '' : t('today.call', { phone: task.phone }),
    t('today.missing', { papers: task.missing.join(', ') }),
  ]
  const state =
    task.missing.length > 0
      ? waits.filter((part) => part !== '').join(' · ')
      : task.status === null
        ? ''
        : label(task.status)
  return (
    <tr data-task={task.id}>
      <td>
        {task.due !== null && (
          <span className={css.chip} data-late={task.due.late || undefined} data-urgent={task.due.urgent || undefined}>
            {label(task.due)}
          </span>
        )}
      </td>
      <td className={css.name}>
        <Link to={paths.record(task.collection, task.id)}>{name}</Link>
        <small>{below}</small>
      </td>
      <td>
        {task.urgent === true && <Chip tone="bad">{t('ai.urgent')}</Chip>} {task.about}{' '}
        {task.submission !== undefined && task.submission.state !== 'unsent' && (
          <StateChip state={task.submission.state} />
        )}
        <small>
          {[
            state,
            task.holder ?? task.department,
            task.submission?.reason,
            ...(task.submission?.lacks ?? []).map(label),
          ]
            .filter(Boolean)
            .join(' · ')}
        </small>
        {delay !== undefined && <DelayWords delay={delay} />}
      </td>
      <td className={css.button}>
        <Button variant="default" data-next={task.next?.id ?? ''} onClick={act}>
          {next === null ? t('today.open') : label(next.label)}
        </Button>
        {asking}
      </td>
    </tr>
  )
}
