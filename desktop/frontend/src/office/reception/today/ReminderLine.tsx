// One line on the first page about what must not be forgotten.
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link } from '../../../base/ui/router'
import { groupsOf, urgentAtMost, useReminders } from './queries'
import { todayPaths } from './paths'
import { todayTexts } from './texts'
import css from './today.module.css'

/** Says only what the first page doesn't: its queue has what is urgent, overdue, soon due or to be approved. */
export function ReminderLine() {
  const { t } = useWords(todayTexts)
  const { data, error } = useReminders(false, urgentAtMost)
  if (data === undefined || data.total === 0) return error && <ProblemNote error={error} />
  const others = groupsOf(data).flatMap(({ reason, count }) =>
    reason === 'urgent' || reason === 'overdue' || reason === 'soon' || reason === 'approval'
      ? []
      : t('remind.some', { n: count, reason: t(`remind.${reason}`).toLowerCase() }),
  )
  return (
    <section className={css.reminders} aria-label={t('remind.title')}>
      {others.length > 0 && t('remind.line', { what: dotted(...others) })}{' '}
      <Link to={todayPaths.reminders}>{t('remind.open')}</Link>
    </section>
  )
}
