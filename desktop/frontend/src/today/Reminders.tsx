// What must not be forgotten: the most urgent on the first page, all of it on a sheet to print each morning.
import { Button } from '@mantine/core'
import { Fragment, useState } from 'react'
import { useReminders } from '../api/queries'
import type { Reminder, Reminders, Schema } from '../api/types'
import { Link, paths } from '../app/router'
import { useSession } from '../app/session'
import { showDay, showMoment } from '../format/time'
import { useWords } from '../i18n'
import { Switch } from '../list/ViewBar'
import { ExportTasks } from '../sheets/ExportTasks'
import { Chip } from '../ui/Chip'
import { Heading } from '../ui/Heading'
import { OnPaper, Sheet } from '../ui/Paper'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import css from './today.module.css'

const reasons = ['overdue', 'nobody', 'unaccepted', 'approval', 'soon', 'undated'] as const

const joined = (...parts: (string | undefined)[]) => parts.filter(Boolean).join(' · ')

function useRegisterName(schema: Schema) {
  const { label } = useWords()
  return ({ collection }: Reminder['record']) =>
    schema.collections.filter(({ id }) => id === collection).map((c) => label(c.label))[0]
}

export function RemindersCard({ schema }: { schema: Schema }) {
  const { t, label } = useWords()
  const registerOf = useRegisterName(schema)
  const { data, error } = useReminders(false, 3)
  if (data === undefined || data.total === 0) return error && <ProblemNote error={error} />
  return (
    <section className={css.card} aria-label={t('remind.title')}>
      <div className={css.cardHead}>
        <h2>{t('remind.title')}</h2>
        <span>
          {joined(
            ...reasons.map((reason) =>
              reason in data.counts ? `${data.counts[reason] ?? 0} ${t(`remind.${reason}`).toLowerCase()}` : '',
            ),
          )}
        </span>
        <Link to={paths.reminders}>{t('remind.open')}</Link>
      </div>
      <table className={`${css.tasks} ${css.reminded}`}>
        <tbody>
          {data.items.map(({ record, reason }) => (
            <tr key={record.id}>
              <td className={css.reason}>
                <Chip tone={reason === 'overdue' ? 'bad' : 'wait'}>
                  {(reason === 'overdue' || reason === 'soon') && record.due !== null
                    ? label(record.due)
                    : t(`remind.${reason}`)}
                </Chip>
              </td>
              <td>
                {record.urgent === true && <Chip tone="bad">{t('ai.urgent')}</Chip>}{' '}
                <Link to={paths.record(record.collection, record.id)}>
                  {joined(registerOf(record), record.who, record.about)}
                </Link>
              </td>
              <td className={css.who}>
                <small>{record.holder ?? record.department}</small>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

export function RemindersPage({ schema }: { schema: Schema }) {
  const { t } = useWords()
  const { officer } = useSession().session
  const [everyone, setEveryone] = useState(false)
  const { data, error, isPending } = useReminders(everyone, 1000)
  const whose = everyone ? t('whose.all') : officer.name
  const listed = ({ items, total, partial }: Reminders) => ({
    items: items.map(({ record, reason }) => ({ ...record, remark: t(`remind.${reason}`) })),
    cut: partial || items.length < total,
  })
  return (
    <div className={css.page}>
      <div className={css.top}>
        <Heading document={t('remind.title')}>{t('remind.title')}</Heading>
        <Switch
          name={t('whose.label')}
          options={[false, true]}
          chosen={everyone}
          words={(all) => t(all ? 'whose.all' : 'remind.me')}
          choose={setEveryone}
        />
        <Button onClick={() => window.print()} disabled={data === undefined}>
          {t('remind.print')}
        </Button>
        {data !== undefined && <ExportTasks title={t('remind.title')} read={() => listed(data)} />}
      </div>
      {error !== null && <ProblemNote error={error} />}
      {isPending && <Reading />}
      {data !== undefined && (
        <div className={css.card}>
          <MorningSheet schema={schema} data={data} whose={whose} />
          <OnPaper>
            <MorningSheet schema={schema} data={data} whose={whose} discreet />
          </OnPaper>
        </div>
      )}
    </div>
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
      <td>{joined(registerOf(record), record.code)}</td>
      <td>
        {discreet && record.secret === true ? (
          t('links.secret')
        ) : (
          <Link to={paths.record(record.collection, record.id)}>{joined(record.who, record.about)}</Link>
        )}
      </td>
      <td>{joined(record.holder, record.department)}</td>
      <td>{due_ms !== null && showMoment(due_ms)}</td>
      <td>{level !== 'holder' && t(`remind.${level}`)}</td>
    </tr>
  )
  const urgent = data.items.filter(({ record }) => record.urgent === true)
  const groups = [
    { reason: 'urgent', title: t('figures.urgent'), count: urgent.length, items: urgent },
    ...reasons.map((reason) => ({
      reason,
      title: t(`remind.${reason}`),
      count: (data.counts[reason] ?? 0) - urgent.filter((item) => item.reason === reason).length,
      items: data.items.filter((item) => item.reason === reason && item.record.urgent !== true),
    })),
  ]
  return (
    <Sheet
      title={`${t('remind.sheet')} ${showDay(data.as_of_ms)}`}
      below={joined(whose, t('remind.asOf', { at: showMoment(data.as_of_ms) }))}
    >
      {data.total === 0 && <p>{t('remind.nothing')}</p>}
      {(data.partial || data.items.length < data.total) && <p>{t('remind.partial')}</p>}
      {groups
        .filter(({ count }) => count > 0)
        .map(({ reason, title, count, items }) => (
          <Fragment key={reason}>
            <h3>
              {title} ({count})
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
