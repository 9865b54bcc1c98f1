// A figure beside the period before and its target, as a tile or as a row. Each opens its list.
import { Link } from '../../base/ui/router'
import { capital } from '../../base/format/text'
import { Table, type Column } from '../../base/ui/Table'
import { besideFinishedShare, useChangeWords } from './changeWords'
import { Graph } from './Graph'
import css from './kpi.module.css'
import { withQuery } from './queries'
import { difference, useFigureWords } from './words'
import type { About, Amount, Card, Period, Question } from './calls'
import { overviewPaths } from './paths'

type ValueProps = { of: About & Partial<Pick<Card, 'target'>>; amount: Amount; bounds?: boolean }

/** Without `bounds`, the caller shows them behind a mark. */
export function Value({ of, amount, bounds: bounded = true }: ValueProps) {
  const words = useFigureWords()
  const bounds = bounded ? words.bounds(amount, of.unit) : ''
  const text = words.amount(amount, of.unit, of.target)
  const long = amount.value !== null && text.length > 9
  return (
    <>
      <span className={css.value} data-state={amount.state} data-value={amount.value ?? ''} data-long={long}>
        {text}
        {of.max !== null && <span> / {of.max}</span>}
      </span>
      {bounds !== '' && <small className={css.doubt}>{bounds}</small>}
    </>
  )
}

/** The rating and an unusual change as one phrase, which is green only if both are good. */
function Verdict({ card: { band, usual, better } }: { card: Card }) {
  const { t, direction } = useChangeWords()
  const rating = band && t(`figures.band.${band}`)
  if (usual?.back && usual.left_out === 0) {
    const back = t('figures.changes.back')
    return <b data-tone={band}>{band ? t('figures.bothAgree', { band: rating, direction: back }) : back}</b>
  }
  // With communes left out, the judgement is about another value, and stands among the caveats.
  if (!usual?.direction || usual.left_out > 0) return band && <b data-tone={band}>{rating}</b>
  const tone = better && (usual.direction > 0 === (better === 'high') ? 'good' : 'poor')
  if (band === undefined) return <b data-tone={tone}>{direction(usual)}</b>
  const agree = (band === 'good') === (tone === 'good')
  return (
    <b data-tone={band === 'good' && !agree ? 'fair' : band}>
      {t(agree ? 'figures.bothAgree' : 'figures.bothDiffer', { band: rating, direction: direction(usual) })}
    </b>
  )
}

function Change({ card }: { card: Card }) {
  const { t, plain, amount } = useFigureWords()
  const by = difference(card.before, card.now, card.unit)
  if (card.now.value === null && card.before.value === null) return null
  if (card.before.state === 'unknown') return <small>{t('figures.noBefore')}</small>
  if (by === 0) return <small>{t('figures.same')}</small>
  return (
    <small>
      {by !== null && `${by > 0 ? '▲' : '▼'} ${plain(Math.abs(by))} · `}
      {t('figures.before', { value: amount(card.before, card.unit) })}
    </small>
  )
}

export function Judged({ card, beside = [] }: { card: Card; beside?: Card[] }) {
  const { t, number } = useFigureWords()
  // Leaving late work unfinished improves the share of finished work, so it earns no praise then.
  const flattered =
    (card.band === 'good' || card.usual?.direction === 1) &&
    besideFinishedShare(card, 'overdue', beside)?.usual?.direction === 1
  return (
    <span className={css.judged}>
      <Change card={card} />
      <small>
        {flattered ? (
          <b data-tone={card.band === 'poor' ? 'poor' : 'fair'}>{t('figures.omitsOverdue')}</b>
        ) : (
          <Verdict card={card} />
        )}
      </small>
      {card.target !== null && <small>{t('figures.target', { value: number(card.target, card.unit) })}</small>}
    </span>
  )
}

type Props = { cards: Card[]; periods: Period[]; question: Question }

export function Tiles({ cards, periods, question }: Props) {
  const { label } = useFigureWords()
  return (
    <div className={css.tiles}>
      {cards.map((card) => (
        <Link
          key={card.id}
          className={css.tile}
          to={withQuery(overviewPaths.figure(card.id), question)}
          data-figure={card.id}
        >
          <small>{label(card.label)}</small>
          <Value of={card} amount={card.now} bounds={false} />
          <Judged card={card} beside={cards} />
          <Graph card={card} periods={periods} />
        </Link>
      ))}
    </div>
  )
}

export function CardTable({ title, cards, periods, question }: Props & { title: string }) {
  const { t, label } = useFigureWords()
  const columns: Column<Card>[] = [
    { id: 'name', header: t('figures.figure'), value: (card) => capital(label(card.name)) },
    { id: 'now', header: t('figures.value'), kind: 'badge', cell: (card) => <Value of={card} amount={card.now} /> },
    { id: 'judged', header: t('figures.earlier'), width: '32%', cell: (card) => <Judged card={card} beside={cards} /> },
    {
      id: 'trend',
      header: t('figures.trend'),
      width: '17%',
      only: 'wide',
      cell: (card) => <Graph card={card} periods={periods} />,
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
