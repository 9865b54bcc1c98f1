// Records of any register, with who holds them and what can be done about them on the spot.
import { Button } from '@mantine/core'
import { useSchema } from '../../base/api/queries'
import type { Collection, Schema } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { officeDay, showDate } from '../../base/format/time'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { useRowStep } from '../reception/today/useRowStep'
import { Chip } from '../../base/ui/Chip'
import css from './kpi.module.css'
import { holderText } from '../../feature/record/holder'
import { OpenButton, Outstanding, rowSteps } from '../../feature/record/Outstanding'
import type { LeaderRow } from './calls'
import { recordTexts } from '../../feature/record/texts'
import { overviewTexts } from './texts'

export function Rows({ rows, empty }: { rows: LeaderRow[]; empty: string }) {
  const schema = useSchema().data
  if (rows.length === 0) return <p className={css.remark}>{empty}</p>
  return (
    <ul className={css.rows}>
      {rows.map((row) => {
        const collection = schema?.collections.find(({ id }) => id === row.task.collection)
        return (
          schema &&
          collection && (
            <Row key={row.task.id + (row.why[0]?.en ?? '')} schema={schema} collection={collection} row={row} />
          )
        )
      })}
    </ul>
  )
}

function Row({ schema, collection, row }: { schema: Schema; collection: Collection; row: LeaderRow }) {
  const { t, label } = useWords(recordTexts, overviewTexts)
  const { task } = row
  const { button, asking } = useRowStep(schema, collection, task)
  const steps = rowSteps(task, row.steps)
  const day = row.date_ms === null ? '' : showDate(officeDay(row.date_ms))
  const holder = holderText(task, t) ?? (task.due?.done === false ? t('figures.nobody') : '')
  return (
    <li data-task={task.id} data-secret={task.secret}>
      {task.due !== null && (
        <span className={css.due}>
          <Chip tone={task.due.late ? 'bad' : 'plain'}>{label(task.due)}</Chip>
        </span>
      )}
      <div className={css.what}>
        {/* The name comes first, because a long line is cut at its end. */}
        <Link to={paths.record(task.collection, task.id)}>
          {dotted(task.who, procedureText(task.about)) || task.code || task.id}
        </Link>
        <small>
          {dotted(row.commune, label(collection.label), day, task.department, holder, ...row.why.map(label))}
        </small>
        <Outstanding task={task} />
        {asking}
      </div>
      {task.secret && <span className={css.veiled}>{t('figures.secret')}</span>}
      <div className={css.tools}>
        {steps.length < row.steps.length && <OpenButton task={task} />}
        {steps.map((step, i) => (
          <Button
            key={step.id}
            variant={i === 0 && (steps.length > 1 || task.urgent) ? 'filled' : 'default'}
            data-move={step.id}
            data-next={i === 0 ? step.id : undefined}
            {...button(step)}
          >
            {label(step.label)}
          </Button>
        ))}
      </div>
    </li>
  )
}
