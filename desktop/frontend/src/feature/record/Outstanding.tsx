// A row's missing papers, open questions and a leader's objection. They are settled on the record's own page, so such
// a row offers no step. The node decides what is outstanding.
import type { Rec, Task } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { Note } from '../../base/ui/Note'
import { todayTexts } from '../../office/reception/today/texts'

type Row = Pick<Task, 'missing' | 'outstanding'>

export const isOutstanding = (task: Row | undefined) =>
  task !== undefined && task.missing.length + (task.outstanding?.length ?? 0) > 0

/** The steps that a row may offer. One without an id only fills in fields, such as who holds the work. */
export const rowSteps = <Step extends { id: string }>(task: Row, steps: Step[]) =>
  steps.filter(({ id }) => id === '' || !isOutstanding(task))

/** Returns what is outstanding in words, or an empty text. */
export function useOutstanding(task: Row | undefined): string {
  const { t, label } = useWords(todayTexts)
  const papers = task?.missing.map((paper) => procedureText(paper)).join(', ')
  return dotted(papers && t('today.missing', { papers }), ...(task?.outstanding ?? []).map(label))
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
