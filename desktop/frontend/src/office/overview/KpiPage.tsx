// Tổng quan: the pack's sets of figures, for any period.
import { useAtProvince, useNode, useRights } from '../../base/api/queries'
import { Tabs } from '../../base/ui/Tabs'
import { useSeat } from '../../base/api/seat'
import { useAtCentre } from '../../feature/network/level'
import { CommunesBehind, registerOfFigure } from '../definitions/CommunesBehind'
import { Unserved } from '../../people/benefits/Unserved'
import { CatchingUp } from '../../server/roadmap/Split'
import { AskBar } from '../reception/today/FindBar'
import { useWords } from '../../base/i18n'
import { CardTable, Tiles } from './Cards'
import { Communes, OneCommune } from './Communes'
import { Findings } from './Findings'
import { Folded } from './Folded'
import css from './kpi.module.css'
import { Overdue } from './MorningPage'
import { PeriodPicker } from './PeriodPicker'
import { showPeriod } from './periods'
import { recent, useFigures, useQuestion } from './queries'
import { Ranking } from './Ranking'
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
  const ranking = set === rankingSet
  const withGap = atCentre && asked.period === undefined // Provinces report it only for the last 30 days.
  const period = data ? showPeriod(data.period) : ''
  const offered = (data?.sets ?? [])
    .filter(({ key }) => key !== 'morning' && (whole || key !== rankingSet))
    .sort((a, b) => Number(b.key === rankingSet) - Number(a.key === rankingSet))
  const names = new Map(offered.map((one) => [one.key, label(one.label)]))
  const sets = (
    <div className={css.sets}>
      <Tabs
        name={t('app.kpi')}
        options={[...names.keys()]}
        chosen={set}
        words={(key) => names.get(key) ?? key}
        choose={(key) => ask({ set: key })}
      />
    </div>
  )
  const groups = data && (
    <div className={css.columns}>
      {data.groups.map((group) => (
        <Panel key={group.label.en} title={label(group.label)}>
          <CardTable title={label(group.label)} cards={group.cards} periods={data.periods} question={question} />
        </Panel>
      ))}
    </div>
  )
  return (
    <Sheet
      title={`${t(whole ? 'figures.province' : 'app.kpi')} ${period}`.trim()}
      lead={data && <ReachLine reach={data.reach} cards={[...data.cards, ...grouped]} compared={data} />}
      tools={data && <PeriodPicker period={data.period} asOfMs={data.reach.as_of_ms} ask={ask} />}
    >
      <div className={css.line}>
        <AskBar />
      </div>
      {/* A chairman has the findings on his first page. */}
      {(whole || seat !== 'leader') && Object.keys(asked).length === 0 && <Findings />}
      {sets}
      {province && question.commune !== undefined && <OneCommune code={question.commune} ask={ask} />}
      <Awaited query={board} />
      {data && ranking && <Ranking board={data} ask={ask} />}
      {data && ranking && withGap && <CatchingUp brief />}
      {data && !ranking && (
        <>
          <Source of={data} />
          <CommunesBehind register={registerOfFigure(data.cards[0]?.id)} commune={question.commune} />
          <Tiles cards={data.cards} periods={data.periods} question={question} />
          {withGap && set === 'operations' && <CatchingUp brief province={question.commune} />}
          {whole && <Communes key={data.cards[0]?.id} cards={data.cards} period={data.period} ask={ask} />}
          {may('read') && !atCentre && set === 'operations' && Object.keys(asked).length === 0 && <Overdue />}
          {set === 'operations' ? <Folded count={grouped.length}>{groups}</Folded> : groups}
        </>
      )}
      {data && (ranking || set === 'operations') && <Unserved commune={question.commune} />}
    </Sheet>
  )
}
