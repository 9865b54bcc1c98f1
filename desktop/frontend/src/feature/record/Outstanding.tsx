// A row's missing papers, open questions and a leader's objection. They are settled on the record's own page, so such
// a row opens that instead of taking a step. The node decides what is outstanding.
import { Button } from '@mantine/core'
import type { Rec, Task } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { Note } from '../../base/ui/Note'
import { navigate, paths } from '../../base/ui/router'
import { todayTexts } from '../../office/reception/today/texts'
import { singleClick } from './NextSteps'
import css from './record.module.css'

type Row = Pick<Task, 'collection' | 'id' | 'missing' | 'outstanding'>

export const isOutstanding = (task: Row | undefined) =>
  task !== undefined && task.missing.length + (task.outstanding?.length ?? 0) > 0

/** The steps that a row may offer. One without an id only fills in fields, such as who holds the work. */
export const rowSteps = <Step extends { id: string }>(task: Row, steps: Step[]) =>
  steps.filter(({ id }) => id === '' || !isOutstanding(task))

export function Outstanding({ task }: { task: Row | undefined }) {
  const { t, label } = useWords(todayTexts)
  if (task === undefined || !isOutstanding(task)) return null
  const papers = task.missing.map((paper) => procedureText(paper)).join(', ')
  return (
    <span className={css.outstanding} data-outstanding>
      {dotted(papers && t('today.missing', { papers }), ...(task.outstanding ?? []).map(label))}
    </span>
  )
}

/** On a record's own page. */
export function Objection({ record: { objection } }: { record: Rec }) {
  const { label } = useWords()
  if (objection === undefined) return null
  return (
    <Note tone="wait" title={`${label(objection.label)} · ${objection.officer}`}>
      {objection.note}
    </Note>
  )
}

export function OpenButton({ task, className = '' }: { task: Row; className?: string | undefined }) {
  const { t } = useWords(todayTexts)
  const open = () => navigate(paths.record(task.collection, task.id))
  return (
    <Button variant="default" className={className} data-next="" onClick={singleClick(open)}>
      {t('today.open')}
    </Button>
  )
}
