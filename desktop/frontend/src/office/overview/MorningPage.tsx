// The chairman's first page.
import { Link } from '../../base/ui/router'
import { DirectiveList } from '../directives/DirectivesPage'
import { officeDay } from '../../base/format/time'
import { Unserved } from '../../people/benefits/Unserved'
import { AskBar } from '../reception/today/FindBar'
import { useWords } from '../../base/i18n'
import { useAtProvince } from '../../base/api/queries'
import { QueueHead } from './QueueHead'
import { Tiles } from './Cards'
import { besideFinishedShare } from './changeWords'
import { Findings } from './Findings'
import css from './kpi.module.css'
import { lengthOf } from './periods'
import { recent, useFigures, useLeaderRows, withQuery } from './queries'
import { ReachLine } from './Reach'
import { Rows } from './Rows'
import { Awaited, Panel, Sheet } from './Sheet'
import { Urgent } from './Urgent'
import { directivesPaths } from '../directives/routes'
import { overviewPaths } from './routes'
import { overviewTexts } from './texts'

export function MorningPage() {
  const { t, language } = useWords(overviewTexts)
  const province = useAtProvince()
  const board = useFigures(['set', 'morning'], (api) => api.figureSet('morning', recent))
  const { data } = board
  // The answer keeps the shares of finished work for programs. Those that count overdue work stand for them here.
  const cards = data?.cards.filter((card) => besideFinishedShare(card, 'punctual', data.cards) === undefined) ?? []
  const day =
    data &&
    new Date(officeDay(data.reach.as_of_ms)).toLocaleDateString(language, {
      weekday: 'long',
      day: 'numeric',
      month: 'long',
      timeZone: 'UTC',
    })
  const title = day && lengthOf(data.period) !== 'month' ? t('figures.lastDays', { day }) : day
  return (
    <Sheet
      title={title ?? t('figures.morning')}
      lead={data && <ReachLine reach={data.reach} cards={cards} compared={data} />}
    >
      <AskBar />
      <Urgent />
      <Findings />
      <Awaited query={board} />
      {data && <Tiles cards={cards} periods={data.periods} question={recent} />}
      <div className={css.columns}>
        <Overdue />
        <div className={css.stack}>
          {!province && <QueueHead />}
          <DirectiveList limit={3} aside={<Link to={directivesPaths.directives}>{t('directives.all')}</Link>} />
          <div className={css.screenOnly}>{!province && <Unserved quiet />}</div>
        </div>
      </div>
    </Sheet>
  )
}

export function Overdue() {
  const { t } = useWords(overviewTexts)
  const overdue = useLeaderRows('overdue', 7)
  return (
    <Panel
      title={t('figures.overdue')}
      aside={<Link to={withQuery(overviewPaths.figure('all.overdue'), recent)}>{t('figures.everyRegister')}</Link>}
    >
      <Awaited query={overdue} />
      {overdue.data && <Rows rows={overdue.data.rows} empty={t('figures.noOverdue')} />}
    </Panel>
  )
}
