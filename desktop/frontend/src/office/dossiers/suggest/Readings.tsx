// A question in the bar: how it was understood, and where each reading leads.
import { Combobox } from '@mantine/core'
import { navigate, paths } from '../../../base/ui/router'
import css from '../reception/today/find.module.css'
import { showCount } from '../../../base/format/number'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { recent, withQuery } from '../../overview/queries'
import { useListMemory } from '../../../feature/list/memory'
import { firstState } from '../../../base/schema/search'
import { SuggestionMark } from './Suggested'
import type { QuestionReading } from './calls'
import { asksPaths } from '../../../server/requests/paths'
import { directivesPaths } from '../../directives/paths'
import { overviewPaths } from '../../overview/paths'
import { useReports } from '../../reports/queries'
import { reportsPaths } from '../../reports/paths'
import { rulesPaths } from '../../rules/paths'
import { scoresPaths } from '../../scores/paths'
import { todayPaths } from '../reception/today/paths'
import { benefitsPaths } from '../../people/benefits/paths'
import { roadmapPaths } from '../../../server/roadmap/paths'
import { watchPaths } from '../../../server/monitor/paths'
import { listTexts } from '../../../feature/list/texts'
import { Chip } from '../../../base/ui/Chip'
import { suggestTexts } from './texts'

export const readingKey = ({ suggested }: QuestionReading) => `reading ${suggested.why.vi}`

/** The addresses of the pages that the node names. */
const pages: Record<string, [path: string, query?: Record<string, string>]> = {
  overview: [overviewPaths.kpi, { set: 'operations' }],
  qd766: [overviewPaths.kpi, { set: 'qd766' }],
  quality: [overviewPaths.kpi, { set: 'quality' }],
  ranking: [overviewPaths.kpi],
  coverage: [overviewPaths.kpi],
  unserved: [overviewPaths.kpi],
  morning: [todayPaths.today],
  approvals: [todayPaths.approvals],
  reminders: [todayPaths.reminders],
  meetings: [paths.list('meetings')],
  conclusions: [paths.list('conclusions')],
  reports: [reportsPaths.reports],
  disasters: [reportsPaths.reports],
  hardest: [paths.home, { q: 'khu vực III' }],
  regions: [roadmapPaths.roadmap],
  directives: [directivesPaths.directives],
  scores: [scoresPaths.scores()],
  rules: [rulesPaths.rules],
  roadmap: [roadmapPaths.roadmap],
  asks: [asksPaths.asks],
  offices: [paths.home, { view: 'table' }],
  silent: [paths.home, { q: 'mất liên lạc' }],
  households: [benefitsPaths.households],
  benefits: [benefitsPaths.households],
}

export function useOpenReading(readings: QuestionReading[]) {
  const reports = useReports(readings.some(({ page }) => page === 'disasters')).data
  const { remember } = useListMemory()
  return ({
    page = '',
    commune,
    figure,
    by,
    key,
    collection,
    equal = {},
    open,
    overdue,
    mine,
    text = '',
    dated,
    from,
    to,
    suggested,
  }: QuestionReading) => {
    const scope = { commune, period: from && `${from}..${to ?? from}` }
    if (figure !== undefined)
      return navigate(
        withQuery(overviewPaths.figure(figure), { by, key, commune, period: scope.period ?? recent.period }),
      )
    // Among several disasters, or none, she chooses in the list of reports.
    const [disaster, another] = reports?.filter((report) => report.disaster) ?? []
    if (page === 'disasters' && disaster && !another) return navigate(reportsPaths.report(disaster.id))
    const [path, query] = pages[page] ?? []
    if (path === paths.home && commune !== undefined) return navigate(watchPaths.office(commune))
    if (path !== undefined) return navigate(withQuery(path, { ...query, ...scope }))
    if (collection === undefined) return
    const conditions = Object.fromEntries(Object.entries(equal).map(([field, value]) => [field, { eq: String(value) }]))
    const period = dated === undefined ? {} : { [dated]: { from: showDate(from ?? ''), to: showDate(to ?? '') } }
    remember(collection, {
      ...firstState(),
      text,
      conditions: { ...conditions, ...period },
      quick: overdue ? ['overdue'] : open ? ['open'] : [],
      whose: mine ? 'mine' : null,
      understood: suggested.why,
    })
    navigate(paths.list(collection))
  }
}

export function Readings({ readings, first }: { readings: QuestionReading[]; first: string | undefined }) {
  const { t, label, language } = useWords(listTexts, suggestTexts)
  return (
    <Combobox.Group label={t(readings[0]?.sure ? 'ai.understood' : 'ai.didYouMean')}>
      {readings.map((reading) => (
        <Combobox.Option
          key={readingKey(reading)}
          value={readingKey(reading)}
          className={css.option}
          data-first={readingKey(reading) === first || undefined}
        >
          <span className={css.words}>
            <b>{label(reading.suggested.why)}</b> <SuggestionMark score={reading.suggested.score} />{' '}
            {reading.short_sources?.[0] && <Chip tone="wait">{label(reading.short_sources[0].says)}</Chip>}
          </span>
          <span className={css.due}>
            {reading.total !== undefined
              ? t('list.total', { total: showCount(reading.total, language) })
              : reading.collection === undefined && t(reading.page === undefined ? 'ai.figure' : 'ai.page')}
          </span>
        </Combobox.Option>
      ))}
    </Combobox.Group>
  )
}
