// The chairman's first page: the main figures, her queue, what is overdue the longest, what has changed, and directives.
import { useState } from 'react'
import { useFirstAnswers } from '../../base/api/settled'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Beside } from '../../base/ui/Beside'
import { Link } from '../../base/ui/router'
import { Unserved } from '../people/benefits/Unserved'
import { LatestDirectives } from '../directives/DirectivesPage'
import { ShortMark } from '../dossiers/portal/ShortLists'
import { AskBar } from '../dossiers/reception/today/FindBar'
import { todayTexts } from '../dossiers/reception/today/texts'
import { Work, type QueueProps } from '../dossiers/reception/today/TodayPage'
import { Tiles } from './Cards'
import type { Card } from './calls'
import { besideFinishedShare } from './changeWords'
import { Findings, FindingsMethod } from './Findings'
import css from './kpi.module.css'
import { overviewPaths } from './paths'
import { PeriodButton } from './PeriodPicker'
import { recent, useFigures, useLeaderRows, useQuestion, withQuery } from './queries'
import { ReachLine } from './Reach'
import { Rows } from './Rows'
import { Awaited, Panel, Sheet, useOffDesk } from './Sheet'
import { overviewTexts } from './texts'
import { Urgent } from './Urgent'

/**
 * The answer keeps the shares of finished work and the data's score for programs. Here the shares that count overdue
 * work stand for the former, and the overview has the latter.
 */
const isMain = (card: Card, all: Card[]) =>
  card.id !== 'quality.score' && besideFinishedShare(card, 'punctual', all) === undefined

export function MorningPage(queue: QueueProps) {
  const { t, label } = useWords(overviewTexts, todayTexts)
  const { question: asked, ask } = useQuestion()
  const question = asked.period === undefined ? recent : { period: asked.period }
  const board = useFigures(['set', 'morning', question], (api) => api.figureSet('morning', question))
  const { data } = board
  const cards = data?.cards.filter((card) => isMain(card, data.cards)) ?? []
  const [queued, setQueued] = useState<string[]>([])
  // Her own queue stays off the wall and the paper, so there the other lists leave nothing to it.
  const offDesk = useOffDesk()
  const reach = data && (
    <ReachLine apart shortNames reach={data.reach} cards={cards} compared={data}>
      <p className={css.onPaper}>{dotted(...cards.map((card) => label(card.label)))}</p>
      {question === recent && <FindingsMethod />}
    </ReachLine>
  )
  const tools = data && (
    <PeriodButton recent={question === recent} period={data.period} asOfMs={data.reach.as_of_ms} ask={ask} />
  )
  const aside = (
    <>
      {question === recent && <Findings />}
      <LatestDirectives queued={!offDesk} />
      {reach}
    </>
  )
  return (
    <Sheet title={t('today.title')} focus={false} search={<AskBar first />} tools={tools}>
      {data ? (
        <Tiles short cards={cards} frame={data} question={question} />
      ) : (
        <div className={css.tiles}>
          <Awaited query={board} />
        </div>
      )}
      <Beside aside={aside}>
        {data?.reach.short_sources && (
          <div className={css.remark}>
            <ShortMark sources={data.reach.short_sources} />
          </div>
        )}
        {data && <Awaited query={board} />}
        <div className={css.own}>
          <Work {...queue} heap={null} onListed={setQueued} />
        </div>
        {offDesk && <Urgent />}
        <div className={css.belowOwn}>
          <Overdue queued={offDesk ? [] : queued} ownKeys={!offDesk} />
        </div>
        <div className={css.screenOnly}>
          <Unserved quiet />
        </div>
      </Beside>
    </Sheet>
  )
}

/** It leaves out the `queued` records, which the page has already shown, and says how many those are. */
export function Overdue({ queued = [], ownKeys = false }: { queued?: string[]; ownKeys?: boolean }) {
  const { t } = useWords(overviewTexts)
  const overdue = useLeaderRows('overdue', 7)
  const isRead = useFirstAnswers()
  const all = (isRead && overdue.data?.rows) || []
  const rows = all.filter(({ task }) => !queued.includes(task.id))
  const above = all.length - rows.length
  return (
    <Panel
      title={t('figures.overdue')}
      aside={<Link to={withQuery(overviewPaths.figure('all.overdue'), recent)}>{t('figures.everyRegister')}</Link>}
    >
      <Awaited query={overdue} />
      {isRead && overdue.data && (rows.length > 0 || above === 0) && (
        <Rows brief title={t('figures.overdue')} rows={rows} ownKeys={ownKeys} empty={t('figures.noOverdue')} />
      )}
      {above > 0 && <p className={css.remark}>{t('figures.queued', { n: above })}</p>}
    </Panel>
  )
}
