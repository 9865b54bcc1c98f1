// What waits for one officer, from every source. Her first page and the menu both read it here.
import { useNode, useRights } from '../../../../base/api/queries'
import type { IconName } from '../../../../base/ui/icons'
import type { Task } from '../../../../base/api/types'
import { useWords } from '../../../../base/i18n'
import { useNoticeBoard } from '../../../../base/ui/alerts'
import { shortened } from '../../../../base/format/text'
import { paths } from '../../../../base/ui/router'
import { ofProvince, useAwaitedDirectives } from '../../../directives/awaited'
import { useBooksDue } from '../../../registers/books/queries'
import { booksPaths } from '../../../registers/books/paths'
import { hamletFormsPaths } from '../../../people/hamletforms/paths'
import { useHamletCounts } from '../../../people/hamletforms/queries'
import { hamletFormsFirstTexts } from '../../../people/hamletforms/texts.first'
import { hamletQuestionsPaths } from '../../../people/hamletquestions/paths'
import { hamletQuestionsFirstTexts } from '../../../people/hamletquestions/texts.first'
import { total } from '../../../registers/inbox/counts'
import { useInboxCounts } from '../../../registers/inbox/queries'
import { useLeaderRows } from '../../../overview/queries'
import { useReports } from '../../../reports/queries'
import { reportsPaths } from '../../../reports/paths'
import { useChangedSheets, useWaitingSheets } from '../../../scores/waiting'
import { firstRows } from './queries'
import { todayTexts } from './texts'

/** An item of the queue that is done on a page of its own. Its `name` stands where a record's row names a person. */
export type Errand = {
  to: string
  name: string
  text: string
  detail?: string
  action?: string
  icon?: IconName
  due_ms?: number
}

type ErrandKind = 'directives' | 'reports' | 'sheets' | 'changedSheets' | 'hamletForms' | 'hamletQuestions' | 'yearEnd'

/** The decisions and notices, which a server and an officer who reads no records have too. */
export function useMessages() {
  const { data, error } = useInboxCounts(useRights().may('write'))
  const decisions = data === undefined ? { count: 0, more: false } : total(data)
  const notices = useNoticeBoard().count
  return { decisions, notices, count: decisions.count + notices, error }
}

/** `count` is what waits for her decision or her reading. It leaves out the ordinary work on records. */
export function useQueue(enabled: boolean, limit = firstRows) {
  const { t } = useWords(todayTexts, hamletFormsFirstTexts, hamletQuestionsFirstTexts)
  const writes = useRights().may('write') && enabled
  const inProvince = Boolean(useNode().data?.province)
  const approvals = useLeaderRows('approvals', Math.min(limit, 200), enabled)
  const messages = useMessages()
  const reports = useReports(writes && inProvince)
  const books = useBooksDue(writes)
  const awaited = useAwaitedDirectives()
  const { waiting: forms = 0, requests } = useHamletCounts() ?? {}
  const review = (sheets: Omit<Errand, 'name'>) => ({ ...sheets, name: t('queue.scores'), action: t('queue.review') })
  const { year, open = 0 } = books.data ?? {}
  const errands: Record<ErrandKind, Errand[]> = {
    directives: (awaited.data?.directives ?? []).map(({ id, text, reminded }) => ({
      to: paths.record(ofProvince, id),
      name: t(reminded ? 'queue.reminded' : 'queue.directive'),
      text: shortened(text, 90),
      action: t('queue.openDirective'),
      icon: 'flag',
    })),
    reports: (writes && inProvince ? (reports.data ?? []) : [])
      .filter(({ missing }) => missing > 0)
      .map(({ id, title, due_ms: due }) => ({
        to: reportsPaths.report(id),
        name: t('queue.toProvince'),
        text: title,
        ...(due > 0 && { due_ms: due }),
        action: t('queue.sendReport'),
        icon: 'table',
      })),
    sheets: useWaitingSheets().map(review),
    changedSheets: useChangedSheets().map(review),
    hamletForms: [],
    hamletQuestions: (writes ? (requests ?? []) : []).map((line) => ({
      to: hamletQuestionsPaths.request(line.id),
      name: t('hamletQuestions.title'),
      text: line.title,
      detail: line.differs ? t('hamletQuestions.differs') : t('hamletQuestions.count', line),
      due_ms: line.due_ms ?? 0,
      action: t('queue.review'),
      icon: 'message',
    })),
    yearEnd: [],
  }
  if (writes && forms > 0) {
    const words = { name: t('hamletForms.title'), text: t('hamletForms.waiting', { n: forms }) }
    errands.hamletForms.push({ to: hamletFormsPaths.forms, ...words, action: t('queue.review'), icon: 'inbox' })
  }
  if (year !== undefined && open > 0) {
    const words = { name: t('queue.yearEnd', { year }), text: t('queue.openBooks', { n: open }) }
    errands.yearEnd.push({ to: booksPaths.yearEnd(year), ...words, action: t('queue.closeBooks'), icon: 'book' })
  }
  return {
    approvals,
    errands: { ...errands, headsSheets: useWaitingSheets('with_heads').map(review) },
    count: (approvals.data?.total ?? 0) + Object.values(errands).flat().length + messages.count,
    error: approvals.error ?? messages.error ?? reports.error ?? books.error ?? awaited.error,
  }
}

/** Keeps each record at its first place. */
export const distinct = (tasks: Task[]) => [...new Map(tasks.map((task) => [task.id, task])).values()]
