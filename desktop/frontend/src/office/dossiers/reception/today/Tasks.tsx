// The rows of an officer's first page. The arrow keys go from step to step, so that Enter takes the next one.
import type { ReactNode } from 'react'
import { useFirstAnswers } from '../../../../base/api/settled'
import type { Schema, Task } from '../../../../base/api/types'
import { dotted } from '../../../../base/format/text'
import { useWords } from '../../../../base/i18n'
import { useShortcuts } from '../../../../base/ui/shortcuts'
import type { Insert } from '../../../../base/ui/Table'
import { focusStep } from '../../../../feature/record/useRowStep'
import { useUsualWork, workOf, WorkTable } from '../../../../feature/record/WorkTable'
import type { LeaderRow } from '../../../overview/calls'
import { StateChip } from '../../submit/state'
import { useDelays } from '../../suggest/Delay'
import { todayTexts } from './texts'
import css from './today.module.css'

type Props = {
  schema: Schema
  title: string
  /** What the list was asked for, if that is more than its title says. */
  listed?: string
  tasks: Task[]
  /** What the officer is asked to decide about some of the tasks. It replaces their next step. */
  asked?: LeaderRow[]
  inserts?: Insert[]
  empty: ReactNode
  children?: ReactNode
}

export function Tasks({ schema, title, listed = title, tasks, asked = [], inserts, empty, children }: Props) {
  const { t, label } = useWords(todayTexts)
  useShortcuts({ ArrowDown: () => focusStep(1), ArrowUp: () => focusStep(-1) })
  const usualWork = useUsualWork()
  const isRead = useFirstAnswers()
  const chances = useDelays(tasks, isRead)?.chances ?? []
  const rows = workOf(schema, isRead ? tasks.map((task) => ({ task })) : [], ({ task }, collection) => {
    const { missing, phone, submission } = task
    const usual = usualWork({ task })
    const decisions = asked.filter((row) => row.task.id === task.id)
    // What was reported or asked for has to be read before it is approved.
    const why = decisions
      .flatMap((row) => row.why)
      .map(label)
      .filter((words) => !usual.notes.includes(words))
    // A task that was made from a document or a letter has the same text as its origin.
    const hasTwin = tasks.some((other) => other.about === task.about && other.collection !== task.collection)
    const obstacles = dotted(submission?.reason, ...(submission?.lacks ?? []).map(label))
    const steps = decisions.length > 0 ? decisions.flatMap((row) => row.steps) : usual.steps
    const notes = [
      chances.some(({ id, level }) => id === task.id && level === 'likely') && t('today.mayBeLate'),
      // A row's step tells where the work stands.
      steps.length === 0 && task.status && label(task.status),
    ]
    return {
      steps,
      mainNote: hasTwin && why.length === 0 && label(collection.label),
      notes: why.length > 0 ? [] : notes,
      hints: [...notes, ...usual.notes],
      reason: (
        <>
          {why.length > 0 && <small>{dotted(...why)}</small>}
          {obstacles !== '' && <p className={css.obstacles}>{obstacles}</p>}
        </>
      ),
      warnings: usual.warnings,
      advice: missing.length > 0 && phone && t('today.call', { phone }),
      mark: submission !== undefined && submission.state !== 'unsent' && <StateChip state={submission.state} />,
    }
  })
  return (
    <WorkTable
      {...{ schema, inserts, empty }}
      rows={isRead ? rows : undefined}
      steady={listed}
      label={title}
      footer={children}
      ownKeys
    />
  )
}
