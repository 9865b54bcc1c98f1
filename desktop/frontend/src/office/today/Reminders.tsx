// What must not be forgotten: one line on the first page, and all of it on a sheet to print each morning.
import { Button } from '@mantine/core'
import { Fragment, useState } from 'react'
import type { Schema } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { useSession } from '../../base/ui/session'
import { showDay, showMoment } from '../../base/format/time'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { Switch } from '../../feature/list/ViewBar'
import { ExportTasks } from '../exports/ExportTasks'
import { Card, Page } from '../../base/ui/Page'
import { OnPaper, Sheet } from '../../base/ui/Paper'
import { ProblemNote } from '../../base/ui/ProblemNote'
import css from './today.module.css'
import { holderText } from '../../feature/record/holder'
import { AwayButton } from '../batch/Handover'
import { useReminders } from './queries'
import type { Reminder, Reminders } from './calls'

const reasons = ['overdue', 'nobody', 'unaccepted', 'approval', 'soon', 'undated'] as const

function useRegisterName(schema: Schema) {
  const { label } = useWords()
  return ({ collection }: Reminder['record']) =>
    schema.collections.filter(({ id }) => id === collection).map((c) => label(c.label))[0]
}

/** The sheet's groups that have something in them. Urgent records come first, and count only there. */
function groupsOf({ items, counts }: Reminders) {
  const urgent = items.filter(({ record }) => record.urgent === true)
  return [
    { reason: 'urgent' as const, count: urgent.length, items: urgent },
    ...reasons.map((reason) => ({
      reason,
      count: (counts[reason] ?? 0) - urgent.filter((item) => item.reason === reason).length,
      items: items.filter((item) => item.reason === reason && item.record.urgent !== true),
    })),
  ].filter(({ count }) => count > 0)
}

/** Enough to hold the urgent reminders, which the node sends first. */
const urgentAtMost = 50

/** Says only what the first page doesn't: that page already lists and counts what is urgent, overdue or soon due. */
export function ReminderLine() {
  const { t } = useWords()
  const { data, error } = useReminders(false, urgentAtMost)
  if (data === undefined || data.total === 0) return error && <ProblemNote error={error} />
  const others = groupsOf(data).flatMap(({ reason, count }) =>
    reason === 'urgent' || reason === 'overdue' || reason === 'soon'
      ? []
      : t('remind.some', { n: count, reason: t(`remind.${reason}`).toLowerCase() }),
  )
  return (
    <section className={css.reminders} aria-label={t('remind.title')}>
      {others.length > 0 && t('remind.line', { what: dotted(...others) })}{' '}
      <Link to={paths.reminders}>{t('remind.open')}</Link>
    </section>
  )
}

export function RemindersPage({ schema }: { schema: Schema }) {
  const { t } = useWords()
  const { officer } = useSession().session
  const [everyone, setEveryone] = useState(false)
  const reminders = useReminders(everyone, 1000)
  const { data } = reminders
  const whose = everyone ? t('whose.all') : officer.name
  const listed = ({ items, total, partial }: Reminders) => ({
    items: items.map(({ record, reason }) => ({ ...record, remark: t(`remind.${reason}`) })),
    cut: partial || items.length < total,
  })
  const actions = (
    <>
      <Switch
        name={t('whose.label')}
        options={[false, true]}
        chosen={everyone}
        words={(all) => t(all ? 'whose.all' : 'remind.me')}
        choose={setEveryone}
      />
      <AwayButton schema={schema} />
      {data !== undefined && <ExportTasks title={t('remind.title')} read={() => listed(data)} />}
      <Button onClick={() => window.print()} disabled={data === undefined}>
        {t('remind.print')}
      </Button>
    </>
  )
  return (
    <Page title={t('remind.title')} actions={actions} query={reminders}>
      {(all) => (
        <Card flush className={css.sheet}>
          <MorningSheet schema={schema} data={all} whose={whose} />
          <OnPaper>
            <MorningSheet schema={schema} data={all} whose={whose} discreet />
          </OnPaper>
        </Card>
      )}
    </Page>
  )
}

const columns = [
  ['register', '20%'],
  ['what', '36%'],
  ['who', '19%'],
  ['due', '13%'],
  ['reached', '12%'],
] as const

/** Paper gets passed around, so a `discreet` sheet has only the number of a restricted record. */
function MorningSheet({
  schema,
  data,
  whose,
  discreet = false,
}: {
  schema: Schema
  data: Reminders
  whose: string
  discreet?: boolean
}) {
  const { t } = useWords()
  const registerOf = useRegisterName(schema)
  const row = ({ record, due_ms, level }: Reminder) => (
    <tr key={record.id}>
      <td>{dotted(registerOf(record), record.code)}</td>
      <td>
        {discreet && record.secret === true ? (
          t('links.secret')
        ) : (
          <Link to={paths.record(record.collection, record.id)}>{dotted(record.who, procedureText(record.about))}</Link>
        )}
      </td>
      <td>{dotted(holderText(record, t), record.department)}</td>
      <td>{due_ms !== null && showMoment(due_ms)}</td>
      <td>{level !== 'holder' && t(`remind.${level}`)}</td>
    </tr>
  )
  return (
    <Sheet
      title={`${t('remind.sheet')} ${showDay(data.as_of_ms)}`}
      below={dotted(whose, t('remind.asOf', { at: showMoment(data.as_of_ms) }))}
    >
      {data.total === 0 && <p>{t('remind.nothing')}</p>}
      {(data.partial || data.items.length < data.total) && <p>{t('remind.partial')}</p>}
      {groupsOf(data).map(({ reason, count, items }) => (
        <Fragment key={reason}>
          <h3>
            {t(reason === 'urgent' ? 'figures.urgent' : `remind.${reason}`)} ({count})
          </h3>
          <table data-reason={reason}>
            <thead>
              <tr>
                {columns.map(([name, width]) => (
                  <th key={name} style={{ width }}>
                    {t(`remind.${name}`)}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>{items.map(row)}</tbody>
          </table>
        </Fragment>
      ))}
    </Sheet>
  )
}
