// Tổng quan: the pack's sets of figures, for any period.
import { useState } from 'react'
import { useAtProvince, useNode, useRights } from '../../base/api/queries'
import { useSeat } from '../../base/api/seat'
import { useWords } from '../../base/i18n'
import { Beside } from '../../base/ui/Beside'
import { Link } from '../../base/ui/router'
import { TabBar, Tabs } from '../../base/ui/Tabs'
import { useAtCentre } from '../../feature/network/level'
import { Unserved } from '../people/benefits/Unserved'
import { CatchingUp, CatchingUpMethod } from '../../server/roadmap/CatchingUp'
import { CountryPhases } from '../../server/roadmap/Phases'
import { CommunesBehind, registerOfFigure } from '../registers/definitions/CommunesBehind'
import { AskBar } from '../dossiers/reception/today/FindBar'
import { CardTable, Tiles } from './Cards'
import { Communes, OneCommune, RankingMethod } from './Communes'
import { FigureMap } from './FigureMap'
import { Findings, FindingsMethod } from './Findings'
import { Folded } from './Folded'
import css from './kpi.module.css'
import { Topic } from './Method'
import { Overdue } from './MorningPage'
import { overviewPaths } from './paths'
import { PeriodButton } from './PeriodPicker'
import { recent, useFigures, useQuestion, withQuery } from './queries'
import { ReachLine } from './Reach'
import { Awaited, Panel, Sheet } from './Sheet'
import { Source } from './Source'
import { overviewTexts } from './texts'

/** The set of figures by which a province ranks its communes. */
const rankingSet = 'province'

export function KpiPage() {
  const { t, label } = useWords(overviewTexts)
  const { may } = useRights()
  const province = useAtProvince()
  const seat = useSeat()
  const atCentre = useAtCentre()
  const { question: asked, set: chosen, ask } = useQuestion()
  const question = { ...recent, ...asked }
  const whole = province && question.commune === undefined
  const set =
    chosen !== undefined && chosen !== '' && chosen !== rankingSet ? chosen : whole ? rankingSet : 'operations'
  const board = useFigures(['set', set, question], (api) => api.figureSet(set, question), useNode().data !== undefined)
  const { data } = board
  const grouped = data?.groups.flatMap(({ cards }) => cards) ?? []
  const [chosenId, choose] = useState('')
  const main = set === rankingSet || set === 'operations'
  const unasked = Object.keys(asked).length === 0
  const withGap = atCentre && main && asked.period === undefined // Provinces report it only for the last 30 days.
  const withFindings = (whole || seat !== 'leader') && unasked // A chairman has them on his first page.
  const offered = (data?.sets ?? [])
    .filter(({ key }) => key !== 'morning' && (whole || key !== rankingSet))
    .sort((a, b) => Number(b.key === rankingSet) - Number(a.key === rankingSet))
  const names = new Map(offered.map((one) => [one.key, label(one.label)]))
  const cards = data?.cards ?? []
  const card = cards.find(({ id }) => id === chosenId) ?? cards.find(({ better }) => better !== undefined) ?? cards[0]
  const compared = data && card && whole && { cards, card, period: data.period }
  const groups = data && data.groups.length > 0 && (
    <div className={css.columns}>
      {data.groups.map((group) => (
        <Panel key={group.label.en} title={label(group.label)}>
          <CardTable title={label(group.label)} cards={group.cards} frame={data} question={question} />
        </Panel>
      ))}
    </div>
  )
  const lead = data && (
    <ReachLine
      reach={data.reach}
      cards={[...cards, ...grouped]}
      chosen={whole ? card?.id : undefined}
      question={question}
      compared={data}
    >
      {(data.note.vi !== '' || data.source !== '') && (
        <Topic title={t('figures.topics.set')}>
          <Source of={data} />
        </Topic>
      )}
      {whole && <RankingMethod />}
      {withFindings && <FindingsMethod />}
      {withGap && <CatchingUpMethod province={question.commune} />}
    </ReachLine>
  )
  const aside = (
    <>
      {withFindings && <Findings folded={atCentre} />}
      {withGap && <CatchingUp province={question.commune} />}
      {withGap && whole && <CountryPhases linked />}
      {compared && <FigureMap {...compared} />}
    </>
  )
  return (
    <Sheet
      title={t(whole ? 'figures.province' : 'app.kpi')}
      lead={lead}
      search={<AskBar />}
      tools={
        data && (
          <PeriodButton
            recent={asked.period === undefined}
            period={data.period}
            asOfMs={data.reach.as_of_ms}
            ask={ask}
          />
        )
      }
    >
      <div className={css.tabbed}>
        <TabBar end={province && question.commune !== undefined && <OneCommune code={question.commune} ask={ask} />}>
          <Tabs
            name={t('app.kpi')}
            options={[...names.keys()]}
            chosen={set}
            words={(key) => names.get(key) ?? key}
            choose={(key) => ask({ set: key })}
          />
        </TabBar>
      </div>
      {data && <Tiles cards={cards} frame={data} question={question} {...(compared && { chosen: card, choose })} />}
      <Beside aside={aside}>
        <Awaited query={board} />
        <CommunesBehind register={registerOfFigure(cards[0]?.id)} commune={question.commune} />
        {compared && (
          <Communes
            {...compared}
            ask={ask}
            aside={<Link to={withQuery(overviewPaths.figure(card.id), question)}>{t('figures.ranking.details')}</Link>}
          />
        )}
        {data && may('read') && !atCentre && set === 'operations' && unasked && <Overdue />}
        {groups && (set === 'operations' ? <Folded count={grouped.length}>{groups}</Folded> : groups)}
        {data && main && <Unserved commune={question.commune} />}
      </Beside>
    </Sheet>
  )
}
