// The records behind a leader's figures, with who holds them and what can be done about them on the spot.
import { useSchema } from '../../base/api/queries'
import { dotted } from '../../base/format/text'
import { officeDay, showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { holderText } from '../../feature/record/holder'
import { recordTexts } from '../../feature/record/texts'
import { workOf, WorkTable } from '../../feature/record/WorkTable'
import type { LeaderRow } from './calls'
import { overviewTexts } from './texts'

/** A `brief` row is one line of the overdue work, with its holder and whether it was extended. */
type Props = { title: string; rows: LeaderRow[]; empty: string; ownKeys?: boolean; brief?: boolean }

export function Rows({ title, rows, empty, ownKeys = false, brief = false }: Props) {
  const { t, label } = useWords(recordTexts, overviewTexts)
  const schema = useSchema().data
  if (schema === undefined) return null
  const work = workOf(schema, rows, ({ task, steps, commune, why, date_ms: date }, collection) => {
    const holder = holderText(task, t)
    const reason = dotted(commune, ...why.map(label))
    const goesByHolder = collection.person === null && task.sender === undefined
    const marksHolder = brief && !commune && holder !== undefined && !goesByHolder
    return {
      key: task.id + (why[0]?.en ?? ''),
      steps,
      reason: (!brief || Boolean(commune)) && <small>{reason}</small>,
      // The row's deadline is then the first one, which an officer's page doesn't show.
      mark: brief && !commune && (
        <small title={reason}>{dotted(marksHolder && holder, why.length > 0 && t('figures.extended'))}</small>
      ),
      notes: [
        task.secret && commune,
        !marksHolder && (holder ?? (task.due?.done === false && t('figures.nobody'))),
        task.department,
        date !== null && showDate(officeDay(date)),
        task.code,
      ],
    }
  })
  return <WorkTable schema={schema} label={title} rows={work} steady={title} empty={empty} ownKeys={ownKeys} />
}
