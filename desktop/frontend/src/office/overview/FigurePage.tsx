// One figure: its trend, its split, the records behind it, and why it is what it is.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { Problem } from '../../base/api/problem'
import { useApi, useAtProvince, useRights } from '../../base/api/queries'
import { CommunesBehind, registerOfFigure } from '../registers/definitions/CommunesBehind'
import { IssueButton } from '../directives/IssueDialog'
import { capital, dotted } from '../../base/format/text'
import { ExportTasks } from '../exports/ExportTasks'
import { Beside } from '../../base/ui/Beside'
import { Table, type Column } from '../../base/ui/Table'
import { Judged, UnknownParts, Value } from './Cards'
import { Communes, OneCommune, RankingMethod } from './Communes'
import { FigureMap } from './FigureMap'
import { Graph } from './Graph'
import css from './kpi.module.css'
import { PeriodButton } from './PeriodPicker'
import { isShortened, showPeriod } from './periods'
import { recent, useFigures, useQuestion, withQuery } from './queries'
import { ReachLine, useLacks } from './Reach'
import { remarkOn } from './remark'
import { Rows } from './Rows'
import { Awaited, Panel, Sheet } from './Sheet'
import { Split } from './Split'
import { useFigureWords } from './words'
import { type Explanation, type Question, overviewCalls } from './calls'
import { overviewPaths } from './paths'

type Props = { figure: Explanation; question: Question }

export function FigurePage({ id }: { id: string }) {
  const { t, label } = useFigureWords()
  const { may } = useRights()
  const province = useAtProvince()
  const { question, ask } = useQuestion()
  const explained = useFigures(['figure', id, question], (api) => api.explainFigure(id, question))
  const figure = explained.data
  if (figure === undefined)
    return (
      <Sheet title={t('app.kpi')}>
        <Awaited query={explained} />
      </Sheet>
    )
  const { card } = figure
  const whole = province && question.commune === undefined
  const only = (figure.change?.parts ?? figure.split).find(({ key }) => key === question.key)
  const compared = { cards: [card], card, only: question, period: figure.period }
  const aside = (
    <>
      <Split figure={figure} question={question} whole={whole} ask={ask} outdated={explained.isPlaceholderData} />
      {whole && <FigureMap {...compared} />}
      <Parts figure={figure} question={question} />
    </>
  )
  const tools = (
    <>
      <PeriodButton
        recent={question.period === recent.period}
        period={figure.period}
        asOfMs={figure.reach.as_of_ms}
        ask={ask}
      />
      {card.better !== undefined && (
        <IssueButton figure={card} question={question} procedures={figure.procedures ?? []} />
      )}
    </>
  )
  return (
    <Sheet
      title={dotted(capital(label(card.label)), only ? label(only.label) : question.key)}
      lead={
        <ReachLine
          reach={figure.reach}
          cards={[card]}
          chosen={card.id}
          question={question}
          explained={figure}
          compared={figure}
        >
          {whole && <RankingMethod />}
        </ReachLine>
      }
      tools={tools}
    >
      {province && question.commune !== undefined && <OneCommune code={question.commune} ask={ask} />}
      <Awaited query={explained} />
      <CommunesBehind register={registerOfFigure(card.id)} commune={question.commune} />
      <Beside aside={aside}>
        <Trend figure={figure} question={question} />
        {whole && <Communes {...compared} ask={ask} />}
        {figure.listed.counts &&
          (may('read') ? (
            <Behind key={JSON.stringify(question)} figure={figure} question={question} />
          ) : (
            <p className={css.remark}>{t('figures.onlyFigures')}</p>
          ))}
      </Beside>
    </Sheet>
  )
}

function Trend({ figure: { card, before, period, periods, reach }, question }: Props) {
  const words = useFigureWords()
  const { t, amount } = words
  const { usual } = card
  const remark = remarkOn(card, [], words).text
  const isTold =
    usual?.verdict === 'outside' && [t('figures.changes.higher'), t('figures.changes.lower')].includes(remark)
  const shortened = isShortened(before, period)
  const was = { days: showPeriod(before), value: amount(card.before, card.unit) }
  return (
    <div className={css.trend} data-figure={card.id}>
      <div className={css.line}>
        <Value of={card} amount={card.now} lacks={useLacks(reach)} />
        <Judged card={card} periods={periods} />
        {card.before.value !== null && remark !== t('figures.same') && (
          <small>{t(shortened ? 'figures.beforeDays' : 'figures.before', was)}</small>
        )}
        <UnknownParts card={card} question={question} />
      </div>
      <Graph card={card} periods={periods} large />
      {shortened && <small>{t('figures.shortened')} </small>}
      {usual?.left_out === 0 && !isTold && (
        <small data-usual={usual.verdict}>{t(`figures.changes.usual.${usual.back ? 'back' : usual.verdict}`)}</small>
      )}
    </div>
  )
}

function Parts({ figure, question }: Props) {
  const { t, label } = useFigureWords()
  const parts = figure.parts.filter(({ direct }) => direct)
  const columns: Column<(typeof parts)[number]>[] = [
    { id: 'name', header: t('figures.figure'), value: (part) => capital(label(part.label)) },
    { id: 'now', header: t('figures.value'), kind: 'badge', cell: (part) => <Value of={part} amount={part.now} /> },
  ]
  if (parts.length === 0) return null
  return (
    <Panel title={t('figures.parts')}>
      <Table
        hideHeader
        label={t('figures.parts')}
        columns={columns}
        rows={parts}
        rowKey={({ id }) => id}
        href={({ id }) => withQuery(overviewPaths.figure(id), question)}
      />
    </Panel>
  )
}

const limit = 50
const mostExported = 5000

function Behind({ figure: { card, listed }, question }: Props) {
  const { t, label, amount, plain } = useFigureWords()
  const { figureRows } = useApi(overviewCalls)
  const [skip, setSkip] = useState(0)
  const page = useFigures(['rows', card.id, question, skip], (api) =>
    api.figureRows(card.id, { ...question, skip, limit }),
  )
  const { data } = page
  const hidden =
    data &&
    !data.more &&
    !page.isFetching &&
    listed.unit === 'count' &&
    listed.definition.every((clause) => !clause.startsWith('sum')) &&
    skip + data.rows.length < (listed.now.value ?? 0)
  const title = capital(label(listed.label))
  const all = async () => {
    const { rows, more } = await figureRows(card.id, { ...question, skip: 0, limit: mostExported })
    if (more) throw new Problem('invalid', 0, t('figures.tooManyRows', { n: plain(mostExported) }))
    return { items: rows.map(({ task }) => task), cut: false }
  }
  const aside = (
    <div className={css.line}>
      <small>{amount(listed.now, listed.unit)}</small>
      <div className={css.tools}>{data && data.rows.length > 0 && <ExportTasks title={title} read={all} />}</div>
    </div>
  )
  return (
    <Panel title={title} aside={aside}>
      <Awaited query={page} />
      {data && <Rows title={title} rows={data.rows} empty={t('figures.noRows')} />}
      {hidden && <p className={css.remark}>{t('figures.hidden')}</p>}
      {data && (skip > 0 || data.more) && (
        <div className={`${css.line} ${css.remark}`}>
          {t('figures.rows', { from: skip + 1, to: skip + data.rows.length })}
          <Button
            className={css.tools}
            variant="default"
            size="compact-sm"
            disabled={skip === 0}
            onClick={() => setSkip(skip - limit)}
          >
            {t('figures.previousRows')}
          </Button>
          <Button
            className={css.tools}
            variant="default"
            size="compact-sm"
            disabled={!data.more}
            onClick={() => setSkip(skip + limit)}
          >
            {t('figures.nextRows')}
          </Button>
        </div>
      )}
    </Panel>
  )
}
