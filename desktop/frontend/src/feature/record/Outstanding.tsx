// What has to be seen before a record goes on: missing papers, open questions, a leader's objection and an undecided
// extension. They are settled in one box on the record's own page, so such a row takes it no further. The node decides
// what they are.
import type { ReactNode } from 'react'
import type { Move, Rec, Task } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { Icon } from '../../base/ui/icons'
import type { DataAttributes } from '../../base/ui/Table'
import { todayTexts } from '../../office/dossiers/reception/today/texts'
import css from './view.module.css'

type Row = Pick<Task, 'missing' | 'outstanding' | 'secret'>

const isOutstanding = (task: Row | undefined) =>
  task !== undefined && task.missing.length + (task.outstanding?.length ?? 0) > 0

export const sendingBack = ['send-back', 'return']

/**
 * The steps that a row may offer. One without an id only fills in fields, such as who holds the work. A restricted
 * record can be read only on its own page, so it is signed and finished there.
 */
export const rowSteps = (task: Row, steps: Move[]) =>
  steps.filter(
    ({ id, concludes }) =>
      id === '' || sendingBack.includes(id) || !(isOutstanding(task) || (task.secret && concludes)),
  )

/** Returns what is outstanding in words for a row, or an empty text. */
export function useOutstanding(task: Row | undefined): string {
  const { t, label } = useWords(todayTexts)
  if (task?.secret === true) return isOutstanding(task) ? t('naming.objected') : ''
  const [first = '', ...others] = task?.missing.map((paper) => procedureText(paper)) ?? []
  const papers = others.length > 0 ? t('today.papers', { first, n: others.length }) : first
  return dotted(papers && t('today.missing', { papers }), ...(task?.outstanding ?? []).map(label))
}

type ItemProps = DataAttributes & { title?: string; action?: ReactNode; children?: ReactNode }

/** A line of the box, with the button that settles it. One without a title adds to the line above. */
export function OutstandingItem({ title, action, children, ...data }: ItemProps) {
  return (
    <div className={css.item} {...data}>
      <span className={css.sign}>{title !== undefined && <Icon name="warning" size={16} />}</span>
      <div>
        {title !== undefined && <b>{children === undefined ? title : `${title}:`}</b>} {children}
      </div>
      {action}
    </div>
  )
}

export function Objection({ record: { objection } }: { record: Rec }) {
  const { label } = useWords()
  if (objection === undefined) return null
  return <OutstandingItem title={dotted(label(objection.label), objection.officer)}>{objection.note}</OutstandingItem>
}
