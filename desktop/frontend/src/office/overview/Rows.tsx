// The records behind a leader's figures, with who holds them and what can be done about them on the spot.
import { useSchema } from '../../base/api/queries'
import { dotted } from '../../base/format/text'
import { officeDay, showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { holderText, isHeldOpen } from '../../feature/record/holder'
import { recordTexts } from '../../feature/record/texts'
import { workOf, WorkTable } from '../../feature/record/WorkTable'
import type { LeaderRow } from './calls'
import { overviewTexts } from './texts'

/** A `brief` row is one line of the overdue work, with its holder. */
type Props = { title: string; rows: LeaderRow[]; empty: string; ownKeys?: boolean; brief?: boolean }

export function Rows({ title, rows, empty, ownKeys = false, brief = false }: Props) {
  const { t, label } = useWords(recordTexts, overviewTexts)
  const schema = useSchema().data
  if (schema === undefined) return null
  const work = workOf(schema, rows, ({ task, steps, commune, why, date_ms: date }, collection) => {
    const holder = holderText(task, t)
    const reason = dotted(commune, ...why.map(label))
    const goesByHolder = collection.person === null && task.sender === undefined
    const nobody = !(brief && goesByHolder) && holder === undefined && task.due?.done === false && t('figures.nobody')
    // The table itself names who holds open work.
    const handler = !(brief && goesByHolder) && !isHeldOpen(task) && holder
    const isBrief = brief && !commune
    const day = date !== null && showDate(officeDay(date))
    return {
      key: task.id + (why[0]?.en ?? ''),
      steps,
      reason: (!brief || Boolean(commune)) && <small>{dotted(!brief && day, reason)}</small>,
      // Its own list shows an extended record as on time, so a brief row says why it is late here.
      mainNote: isBrief ? dotted(handler, nobody, why.length > 0 && t('figures.extended')) : nobody,
      notes: [dotted(task.secret && commune, !isBrief && handler, brief && day)],
      // A brief row's deadline is the first one, and its reason says so where that was extended.
      hints: [brief && reason, task.department, task.code],
    }
  })
  return <WorkTable schema={schema} label={title} rows={work} steady={title} empty={empty} ownKeys={ownKeys} />
}
