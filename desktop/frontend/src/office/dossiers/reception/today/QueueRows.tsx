// The rows of a queue that stand for no single record.
import { Button } from '@mantine/core'
import { useEffect, useId, useState, type ReactNode } from 'react'
import { useAtProvince } from '../../../../base/api/queries'
import type { Schema } from '../../../../base/api/types'
import { useNow } from '../../../../base/api/useNow'
import { officeDay, showDay, showMoment, showSince } from '../../../../base/format/time'
import { Chip } from '../../../../base/ui/Chip'
import { Icon } from '../../../../base/ui/icons'
import { dotted } from '../../../../base/format/text'
import { useWords } from '../../../../base/i18n'
import { lazyComponent } from '../../../../base/loading'
import { useNoticeBoard } from '../../../../base/ui/alerts'
import { focusHeading } from '../../../../base/ui/focus'
import { Card, Page } from '../../../../base/ui/Page'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import { Link } from '../../../../base/ui/router'
import { RowName, SubjectLine } from '../../../../feature/record/WorkTable'
import { countText } from '../../../registers/inbox/counts'
import { todayPaths } from './paths'
import { groupsOf, urgentAtMost, useReminders } from './queries'
import { useMessages, type Errand } from './queue'
import { todayTexts } from './texts'
import css from './today.module.css'

const Decisions = lazyComponent(() => import('../../../registers/inbox/Decisions'), 'Decisions')

/** It has the columns of a record's row. */
export function ErrandRow({ to, name, text, detail, action, icon = 'document', due_ms: due }: Errand) {
  const id = useId()
  return (
    <div className={css.errand} data-errand>
      <Link id={id} to={to}>
        <RowName icon={icon}>{name}</RowName> <SubjectLine about={text} notes={[detail]} />
      </Link>
      {due !== undefined && <Deadline ms={due} />}
      {action !== undefined && (
        <span className={css.step}>
          <Button component={Link} to={to} variant="default" aria-describedby={id} data-next="">
            {action}
          </Button>
        </span>
      )}
    </div>
  )
}

function Deadline({ ms }: { ms: number }) {
  const { t } = useWords(todayTexts)
  const now = useNow()
  if (now === null) return null
  const isToday = officeDay(ms) === officeDay(now)
  return (
    <span className={css.due} title={showMoment(ms)} data-due>
      {ms < now ? (
        <Chip tone="bad">{t('queue.late')}</Chip>
      ) : isToday ? (
        <Chip tone="wait">{t('queue.before', { at: showSince(ms, now) })}</Chip>
      ) : (
        showDay(ms)
      )}
    </span>
  )
}

/** One row while there are reminders. It names only what the queue doesn't show by itself. */
export function useReminderRows(): { key: string; content: ReactNode }[] {
  const { t } = useWords(todayTexts)
  const { data, error } = useReminders(false, urgentAtMost)
  const key = 'reminders'
  if (data === undefined || data.total === 0) return error ? [{ key, content: <ProblemNote error={error} /> }] : []
  const others = groupsOf(data).flatMap(({ reason, count }) =>
    reason === 'urgent' || reason === 'overdue' || reason === 'soon' || reason === 'approval'
      ? []
      : t(data.partial ? 'remind.atLeast' : 'remind.some', { n: count, reason: t(`remind.${reason}`).toLowerCase() }),
  )
  const detail = dotted(...others) || t('remind.hint')
  return [{ key, content: <ErrandRow to={todayPaths.reminders} icon="bell" name={t('remind.title')} text={detail} /> }]
}

type FoldProps = { name: 'decisions' | 'notices'; text: string; unfolded: boolean; children: ReactNode }

function FoldedRow({ name, text, unfolded, children }: FoldProps) {
  const { t } = useWords(todayTexts)
  const [open, setOpen] = useState(unfolded)
  // The row leaves with its last item, and takes the button that had the focus along.
  useEffect(
    () => () => {
      if (open && document.activeElement === document.body) focusHeading()
    },
    [open],
  )
  return (
    <>
      <div className={css.errand} data-errand>
        <button type="button" aria-expanded={open} data-next={name} onClick={() => setOpen(!open)}>
          <RowName icon={name === 'decisions' ? 'conflict' : 'bell'}>{t(`queue.name.${name}`)}</RowName>{' '}
          <span>
            {text} <Icon name={open ? 'up' : 'down'} size={12} />
          </span>
        </button>
      </div>
      {open && <div className={css.unfolded}>{children}</div>}
    </>
  )
}

/** One row for the decisions and one for the notices, if there are any. Each opens in its place. */
export function useMessageRows(schema: Schema, unfolded: boolean): { key: string; content: ReactNode }[] {
  const { t, language } = useWords(todayTexts)
  const { decisions, notices } = useMessages()
  const atProvince = useAtProvince()
  const { setPlace } = useNoticeBoard()
  const row = (name: FoldProps['name'], text: string, items: ReactNode) => ({
    key: name,
    content: <FoldedRow {...{ name, text, unfolded }}>{items}</FoldedRow>,
  })
  return [
    decisions.count > 0 &&
      row(
        'decisions',
        t(atProvince ? 'queue.theirs' : 'queue.decisions', { n: countText(decisions, language) }),
        <Decisions schema={schema} />,
      ),
    notices > 0 && row('notices', t('queue.notices', { n: notices }), <div ref={setPlace} />),
  ].filter((one) => one !== false)
}

/** The queue of somebody who has no work on records. */
export function MessagesPage({ schema }: { schema: Schema }) {
  const { t } = useWords(todayTexts)
  const rows = useMessageRows(schema, true)
  const { error } = useMessages()
  return (
    <Page title={t('today.title')} width="narrow">
      {error !== null && <ProblemNote error={error} />}
      {rows.map(({ key, content }) => (
        <div key={key}>{content}</div>
      ))}
      {rows.length === 0 && error === null && <Card>{t('today.nothingHere')}</Card>}
    </Page>
  )
}
