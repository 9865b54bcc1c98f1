// A provincial leader's overview: four figures and, for the chosen one, all communes, the best and the worst.
import { Button } from '@mantine/core'
import { useState, type CSSProperties, type ReactNode } from 'react'
import { Link } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { IssueButton } from '../directives/IssueDialog'
import { Table, type Column } from '../../base/ui/Table'
import { Judged, Value } from './Cards'
import { Communes } from './Communes'
import { GapMark } from './Coverage'
import { FigureMap } from './FigureMap'
import css from './kpi.module.css'
import { periodText } from './periods'
import { useFigures, withQuery, type Ask } from './queries'
import { ends, figuresFor, rank, rankedValue, type Ranked } from './rank'
import own from './ranking.module.css'
import { Awaited, Panel } from './Sheet'
import { apartText } from './standing'
import { meets, useFigureWords } from './words'
import type { Board, Card, CommuneFigures } from './calls'
import { overviewPaths } from './paths'
import { watchTexts } from '../../server/watch/texts'

export function Ranking({ board, ask }: { board: Board; ask: Ask }) {
  const { label } = useFigureWords()
  const [chosen, setChosen] = useState(0)
  const [all, setAll] = useState(useAtCentre()) // Only the table says what each province's sums cover.
  const card = board.cards[chosen]
  return (
    <>
      <div className={css.tiles}>
        {board.cards.map((one, i) => (
          <button
            key={one.id}
            type="button"
            className={`${css.tile} ${own.choice}`}
            aria-pressed={i === chosen}
            data-figure={one.id}
            onClick={() => setChosen(i)}
          >
            <small>{label(one.label)}</small>
            <Value of={one} amount={one.now} bounds={false} />
            <Judged card={one} />
          </button>
        ))}
      </div>
      {card && <RankedBy key={card.id} card={card} board={board} ask={ask} all={all} setAll={setAll} />}
    </>
  )
}

type Props = { card: Card; board: Board; ask: Ask; all: boolean; setAll: (all: boolean) => void }

function RankedBy({ card, board, ask, all, setAll }: Props) {
  const { t, label } = useFigureWords()
  const ids = figuresFor(card)
  const period = periodText(board.period)
  const communes = useFigures(['communes', ids, period], (api) => api.figuresByCommune(ids, { period }))
  if (communes.data === undefined) return <Awaited query={communes} />
  const ranked = rank(communes.data, card)
  const { best, worst } = ends(ranked)
  const behind = worst.filter((row) => missesTarget(row, card)).map(({ commune }) => commune.code)
  const unranked = communes.data.filter((commune) => rankedValue(commune, 0) === null)
  const list = { card, period, most: card.unit === 'percent' ? 100 : Math.max(1, ...ranked.map(({ value }) => value)) }
  const figure = label(card.label)
  const title = ranked.length === 0 ? figure : t('figures.ranking.title', { figure, n: ranked.length })
  const low = card.better === 'low'
  const endTitle = (which: 'lowest' | 'highest') => {
    const end = t(`figures.ranking.${which}`)
    return unranked.length === 0 ? end : t('figures.ranking.ofRanked', { end, n: unranked.length })
  }
  return (
    <>
      <Awaited query={communes} />
      <Panel
        title={title}
        aside={<Link to={withQuery(overviewPaths.figure(card.id), { period })}>{t('figures.ranking.details')}</Link>}
      >
        {ranked.length > 1 && <Spread card={card} ranked={ranked} />}
      </Panel>
      <div className={own.ends}>
        <End {...list} title={endTitle(low ? 'lowest' : 'highest')} rows={best}>
          <Button variant="subtle" size="compact-sm" aria-expanded={all} onClick={() => setAll(!all)}>
            {t(all ? 'figures.ranking.fewer' : 'figures.ranking.all', { n: communes.data.length })}
          </Button>
        </End>
        {worst.length > 0 && (
          <End {...list} title={endTitle(low ? 'highest' : 'lowest')} rows={worst}>
            <span>{behind.length > 0 && t('figures.ranking.missedHere', { n: behind.length })}</span>
            {behind.length > 0 && <IssueButton figure={card} question={{}} communes={behind} />}
          </End>
        )}
      </div>
      {all && <Communes cards={board.cards} period={board.period} ask={ask} withMap={false} />}
      {communes.data.length > 0 && (
        <div className={own.ends}>
          <FigureMap card={card} communes={communes.data} index={0} question={{ period }} />
          {unranked.length > 0 && <Unranked card={card} communes={unranked} period={period} />}
        </div>
      )}
    </>
  )
}

function Unranked({ card, communes, period }: { card: Card; communes: CommuneFigures[]; period: string }) {
  const { t, label } = useFigureWords(watchTexts)
  const title = t('figures.ranking.unranked', { n: communes.length })
  const columns: Column<CommuneFigures>[] = [
    {
      id: 'name',
      header: t('figures.commune'),
      primary: true,
      cell: ({ code, name, reach, values: [amount] }) => (
        <>
          <Link to={withQuery(overviewPaths.figure(card.id), { commune: code, period })}>{name}</Link>
          <GapMark gap={reach.coverage?.gaps[0]} values={amount ? [{ figure: card, amount }] : []} />
        </>
      ),
    },
    { id: 'reason', header: t('offices.column.reason'), value: (commune) => apartText(commune, 0, t) },
    {
      id: 'value',
      header: label(card.label),
      kind: 'badge',
      width: 'fit',
      cell: ({ values: [amount] }) => amount && <Value of={card} amount={amount} bounds={false} />,
    },
  ]
  return (
    <Panel title={title}>
      <p className={css.remark}>
        {t('figures.ranking.whyApart')}{' '}
        {communes.some(({ standings }) => standings[0]?.apart === 'few') && t('figures.ranking.longer')}
      </p>
      <div className={css.scrolls}>
        <Table
          hideHeader
          label={title}
          columns={columns}
          rows={communes}
          rowKey={({ code }) => code}
          rowProps={({ code }) => ({ 'data-commune': code })}
        />
      </div>
    </Panel>
  )
}

const missesTarget = ({ value }: Ranked, card: Card) => card.target !== null && !meets(value, card.target, card)

/** One bar for each commune, rising or hanging from the target. */
function Spread({ card, ranked }: { card: Card; ranked: Ranked[] }) {
  const { t, number } = useFigureWords()
  const base = card.target ?? 0
  const values = [base, ...ranked.map(({ value }) => value)]
  const [top, bottom] = [Math.max(...values), Math.min(...values)]
  const percent = (size: number) => `${(100 * size) / (top - bottom || 1)}%`
  const missed = ranked.filter((row) => missesTarget(row, card)).length
  const { worst } = ends(ranked)
  return (
    <figure className={own.spread}>
      <div aria-hidden style={{ '--base': percent(top - base) } as CSSProperties}>
        {ranked.map((row) => (
          <i
            key={row.commune.code}
            title={`${row.commune.name}: ${number(row.value, card.unit)}`}
            data-tone={!missesTarget(row, card) ? undefined : worst.includes(row) ? 'poor' : 'fair'}
            style={{ top: percent(top - Math.max(base, row.value)), height: percent(Math.abs(row.value - base)) }}
          />
        ))}
      </div>
      <figcaption>
        {card.target !== null && (
          <b>{t('figures.ranking.met', { n: ranked.length - missed, target: number(base, card.unit) })}</b>
        )}
        <span>{t('figures.ranking.bars')}</span>
        {card.target !== null && <b>{t('figures.ranking.missed', { n: missed })}</b>}
      </figcaption>
    </figure>
  )
}

type EndProps = { title: string; rows: Ranked[]; card: Card; period: string; most: number; children: ReactNode }

function End({ title, rows, card, period, most, children }: EndProps) {
  const { t, label, plain } = useFigureWords()
  const percent = (value: number) => `${(100 * value) / most}%`
  const columns: Column<Ranked>[] = [
    { id: 'place', header: t('figures.ranking.place'), value: ({ place }) => place, width: '3.4em', only: 'wide' },
    {
      id: 'name',
      header: t('figures.commune'),
      primary: true,
      cell: ({ commune }) => (
        <Link to={withQuery(overviewPaths.figure(card.id), { commune: commune.code, period })}>{commune.name}</Link>
      ),
    },
    {
      id: 'bar',
      header: t('figures.trend'),
      width: '26%',
      only: 'wide',
      cell: (row) => (
        <span
          className={own.bar}
          data-missed={missesTarget(row, card)}
          style={{ '--value': percent(row.value), '--target': percent(card.target ?? 0) } as CSSProperties}
          data-target={card.target || undefined}
        />
      ),
    },
    {
      id: 'value',
      header: label(card.label),
      kind: 'badge',
      width: 'fit',
      cell: ({ amount }) => <Value of={card} amount={amount} bounds={false} />,
    },
    {
      id: 'sample',
      header: t('figures.why'),
      kind: 'number',
      width: 'fit',
      cell: ({ sample }) =>
        sample && (
          <small>
            {t(sample.late > 0 ? 'figures.ranking.late' : 'figures.ranking.done', {
              late: plain(sample.late),
              all: plain(sample.all),
            })}
          </small>
        ),
    },
  ]
  return (
    <Panel title={title}>
      <Table
        hideHeader
        label={title}
        columns={columns}
        rows={rows}
        rowKey={({ commune }) => commune.code}
        rowProps={({ commune }) => ({ 'data-commune': commune.code })}
        empty={t('figures.ranking.none')}
      />
      <div className={own.foot}>{children}</div>
    </Panel>
  )
}
