// A figure's parts, and how much of its change falls to each. A row opens that part's records.
import { useState } from 'react'
import { useRights } from '../../base/api/queries'
import { Tabs } from '../../base/ui/Tabs'
import { dotted } from '../../base/format/text'
import { Reading } from '../../base/ui/Reading'
import { Table, type Column } from '../../base/ui/Table'
import { Value } from './Cards'
import { roundTogether, sentences, useChangeWords } from './changeWords'
import css from './kpi.module.css'
import { periodText } from './periods'
import type { Ask } from './queries'
import { Panel } from './Sheet'
import { decimals, difference } from './words'
import { splits, type Breakdown, type Card, type Contribution, type Explanation, type Question } from './calls'

type Row = Explanation['split'][number] & Partial<Contribution>
type Props = { figure: Explanation; question: Question; whole: boolean; ask: Ask; outdated?: boolean }

const sign = (n: number) => (n > 0 ? '+' : n < 0 ? '−' : '')

/** The whole change as the figure's tile shows it, unless that is about one part. */
function totalOf({ card, change }: Explanation, question: Question): number {
  const shown = question.key === undefined ? difference(card.before, card.now, card.unit) : null
  return Number((shown ?? change?.total ?? 0).toFixed(decimals[card.unit]))
}

function rowsOf({ card, change, split }: Explanation, total: number): Row[] {
  if (change === undefined) {
    const rank = ({ now: { value } }: Row) =>
      value === null ? Number.MAX_VALUE : card.better === 'high' ? value : -value
    return [...split].sort((a, b) => rank(a) - rank(b))
  }
  const rounded = roundTogether(
    change.parts.map((part) => part.change),
    total,
    decimals[card.unit],
  )
  return change.parts.map((part, i) => ({ ...part, change: rounded[i] ?? 0 }))
}

/**
 * `whole` says that the figure is a whole province's, in which hamlets and officers of one name would be mixed up.
 * `outdated` says that it answers an earlier question.
 */
export function Split({ figure, question, whole, ask, outdated = false }: Props) {
  const { t, label, plain, amount } = useChangeWords()
  const { may } = useRights()
  const { card, change, dimensions } = figure
  const shown = change?.by ?? question.by
  const [answered, setAnswered] = useState(shown)
  if (!outdated && answered !== shown) setAnswered(shown)
  const total = totalOf(figure, question)
  const offered = splits.filter(
    (by) => dimensions.includes(by) && (whole ? by === 'sector' || by === 'kind' : by !== 'officer' || may('read')),
  )
  const isEmpty = shown === undefined && card.now.value === null
  if (change === undefined && (offered.length === 0 || isEmpty)) return null
  const tabs = (
    <Tabs
      name={t('figures.split')}
      options={whole ? (['commune', ...offered] as const) : offered}
      chosen={shown}
      words={(by) => t(`figures.by.${by}`)}
      choose={(by) => ask({ by: by === 'commune' ? '' : by, key: '' })}
    />
  )
  const name: Column<Row> = {
    id: 'name',
    header: t(`figures.by.${shown ?? 'kind'}`),
    value: (row) => dotted(label(row.label), row.incomplete ? t('figures.coverage.incomplete') : ''),
  }
  const before: Column<Row> = {
    id: 'before',
    header: t('figures.earlier'),
    kind: 'number',
    cell: (row) => row.before && amount(row.before, card.unit),
  }
  const now: Column<Row> = {
    id: 'now',
    header: t('figures.changes.now'),
    kind: 'number',
    cell: (row) => <Value of={card} amount={row.now} />,
  }
  const part: Column<Row> = {
    id: 'change',
    header: t('figures.changes.contribution'),
    kind: 'number',
    cell: ({ change: n = 0 }) => sign(n) + plain(Math.abs(n)),
  }
  const isOnlySplit = shown === 'commune' && offered.length === 0
  const title = isOnlySplit ? `${t('figures.split')} ${t('figures.by.commune').toLowerCase()}` : t('figures.split')
  return (
    <Panel title={title} aside={!isOnlySplit && <div className={css.sets}>{tabs}</div>}>
      {question.key !== undefined && <p className={css.remark}>{t('figures.changes.allParts')}</p>}
      {change && <Verdict total={total} change={change} card={card} ask={ask} />}
      {shown !== answered && <Reading />}
      {shown === answered && shown !== undefined && (
        <div className={css.scrolls}>
          <Table
            label={t('figures.split')}
            columns={change ? [name, before, now, part] : [name, now]}
            rows={rowsOf(figure, total)}
            rowKey={({ key }) => key}
            rowProps={({ key }) => ({ 'data-key': key, tone: key === question.key ? 'current' : undefined })}
            onOpen={({ key }) =>
              ask(shown === 'commune' ? { commune: key } : { by: shown, key: key === question.key ? '' : key })
            }
          />
        </div>
      )}
    </Panel>
  )
}

function Verdict({ total, change, card, ask }: { total: number; change: Breakdown; card: Card; ask: Ask }) {
  const { t, number, plain, named } = useChangeWords()
  const { verdict, wider } = change
  const size =
    card.unit === 'percent'
      ? t('figures.changes.points', { n: plain(Math.abs(total)) })
      : number(Math.abs(total), card.unit)
  return (
    <p className={css.prose} data-parts={verdict}>
      {sentences(
        t('figures.changes.total', { change: sign(total) + size }),
        change.named && named(change.by, change.named, card),
        verdict !== 'named' && verdict !== 'untested' && t(`figures.changes.parts.${verdict}`),
      )}{' '}
      {wider && (
        <button type="button" className={css.link} onClick={() => ask({ period: periodText(wider) })}>
          {t('figures.changes.widen')}
        </button>
      )}
    </p>
  )
}
