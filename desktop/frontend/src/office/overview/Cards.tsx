// A figure as a tile or as a row: its short name, its number, its trend and one remark. Each opens its list.
import { Link } from '../../base/ui/router'
import { capital } from '../../base/format/text'
import { Table, type Column } from '../../base/ui/Table'
import { Graph } from './Graph'
import css from './kpi.module.css'
import { Mark } from './Method'
import { shortenedDays } from './periods'
import { withQuery } from './queries'
import { useLacks } from './Reach'
import { remarkOn } from './remark'
import { useFigureWords } from './words'
import type { About, Amount, Board, Card, Question } from './calls'
import { overviewPaths } from './paths'

type ValueProps = {
  of: About & Partial<Pick<Card, 'target'>>
  amount: Amount
  /** What the figure lacks, apart from what the amount itself tells. */
  lacks?: string[]
  /** Makes the number a link. */
  to?: string
  onOpen?: () => void
}

export function Value({ of, amount, lacks = [], to, onOpen }: ValueProps) {
  const words = useFigureWords()
  const bounds = words.bounds(amount, of.unit)
  const text = words.amount(amount, of.unit, of.target)
  const long = amount.value !== null && text.length > 9
  const number = (
    <span className={css.value} data-state={amount.state} data-value={amount.value ?? ''} data-long={long}>
      {text}
      {of.max !== null && <span> / {of.max}</span>}
    </span>
  )
  return (
    <span className={css.marked}>
      {to === undefined ? (
        number
      ) : (
        <Link to={to} onClick={onOpen}>
          {number}
        </Link>
      )}
      <Mark
        reasons={[
          amount.state === 'unknown' && words.t('figures.whyUnknown'),
          bounds && `${capital(bounds)}.`,
          ...lacks,
        ]}
      />
    </span>
  )
}

/** A figure's short name. What tells it from a similar figure stands in brackets, and is smaller. */
export function Name({ text }: { text: string }) {
  const [before, brackets, after] = text.split(/(\(.*?\))(.*)/s)
  return (
    <>
      {before}
      {brackets !== undefined && <small>{brackets}</small>}
      {after}
    </>
  )
}

type JudgedProps = { card: Card; beside?: Card[]; periods?: Board['periods'] }

export function Judged({ card, beside = [], periods = [] }: JudgedProps) {
  const { text, tone } = remarkOn(card, beside, useFigureWords(), shortenedDays(periods))
  return <small data-remark>{tone ? <b data-tone={tone}>{capital(text)}</b> : capital(text)}</small>
}

/** The dossiers that lack a fact on which a figure depends, unless a figure `before` it has named them. */
export function UnknownParts({ card, question, before = [] }: { card: Card; question: Question; before?: Card[] }) {
  const { label, number } = useFigureWords()
  const named = before.flatMap(({ unknown }) => unknown ?? []).map(({ id }) => id)
  return card.unknown
    ?.filter(({ id }) => !named.includes(id))
    .map(({ id, label: name, count, at_least: atLeast }) => (
      <small key={id} className={css.unknownPart}>
        <Link to={withQuery(overviewPaths.figure(id), question)}>
          {`${label(name)}: ${atLeast ? '≥ ' : ''}${number(count, 'count')}`}
        </Link>
      </small>
    ))
}

type Props = { cards: Card[]; frame: Pick<Board, 'periods' | 'reach'>; question: Question }

/**
 * With `choose`, a tile picks the figure by which the units below are compared. `short` names lack their brackets, so
 * they suit only tiles among which no two are alike.
 */
export function Tiles({
  cards,
  frame,
  question,
  chosen,
  choose,
  short = false,
}: Props & { chosen?: Card; choose?: (id: string) => void; short?: boolean }) {
  const { label, shortName } = useFigureWords()
  const lacks = useLacks(frame.reach)
  return (
    <div className={css.tiles} data-short={short}>
      {cards.map((card, i) => {
        const name = short ? shortName(card) : <Name text={label(card.label)} />
        return (
          <div key={card.id} className={css.tile} data-figure={card.id} data-chosen={card === chosen}>
            {choose ? (
              <button type="button" aria-current={card === chosen} onClick={() => choose(card.id)}>
                {name}
              </button>
            ) : (
              <Link
                to={withQuery(overviewPaths.figure(card.id), question)}
                title={short ? label(card.label) : undefined}
              >
                {name}
              </Link>
            )}
            <Value of={card} amount={card.now} lacks={lacks} />
            <Graph card={card} periods={frame.periods} />
            <Judged card={card} beside={cards} periods={frame.periods} />
            <UnknownParts card={card} question={question} before={cards.slice(0, i)} />
          </div>
        )
      })}
    </div>
  )
}

export function CardTable({ title, cards, frame, question }: Props & { title: string }) {
  const { t, label } = useFigureWords()
  const lacks = useLacks(frame.reach)
  const columns: Column<Card>[] = [
    {
      id: 'name',
      header: t('figures.figure'),
      value: (card) => capital(label(card.name)),
      detail: (card) => card.unknown && <UnknownParts card={card} question={question} />,
    },
    {
      id: 'now',
      header: t('figures.value'),
      kind: 'badge',
      cell: (card) => <Value of={card} amount={card.now} lacks={lacks} />,
    },
    {
      id: 'trend',
      header: t('figures.trend'),
      width: '17%',
      only: 'wide',
      cell: (card) => <Graph card={card} periods={frame.periods} />,
    },
    {
      id: 'judged',
      header: t('figures.earlier'),
      width: '28%',
      cell: (card) => <Judged card={card} beside={cards} periods={frame.periods} />,
    },
  ]
  return (
    <Table
      hideHeader
      label={title}
      columns={columns}
      rows={cards}
      rowKey={({ id }) => id}
      href={({ id }) => withQuery(overviewPaths.figure(id), question)}
      rowProps={({ id }) => ({ 'data-figure': id })}
    />
  )
}
