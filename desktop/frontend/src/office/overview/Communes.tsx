// A province's communes, or the country's provinces, compared by one figure: one sorted table with names and bars.
import { Button, TextInput } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { folded } from '../../base/format/fold'
import { useWords } from '../../base/i18n'
import { Bar } from '../../base/ui/Chart'
import { Table, type Column } from '../../base/ui/Table'
import { useAtCentre } from '../../feature/network/level'
import { useJoined, useSuccessors } from '../../feature/network/useJoined'
import { IssueButton } from '../directives/IssueDialog'
import { Value } from './Cards'
import { useCoverText } from './Cover'
import { gapText } from './Coverage'
import css from './kpi.module.css'
import { Paragraphs, Topic } from './Method'
import { periodText, showPeriod } from './periods'
import { useFigures, withQuery, type Ask } from './queries'
import { apartText, rank, rankedValue, type Ranked } from './rank'
import { Panel } from './Sheet'
import { meets, useFigureWords } from './words'
import type { Card, CommuneFigures, Period, Question } from './calls'
import { overviewPaths } from './paths'
import { overviewTexts } from './texts'

/** The units are sorted by `card`. An export has all `cards`. With a key in `only`, just that part is counted. */
export type Compared = { cards: Card[]; card: Card; period: Period; only?: Question }

export function useCommunes({ cards, card, period, only }: Compared) {
  const ids = cards.map(({ id }) => id)
  const question = { ...(only?.key !== undefined && only), period: periodText(period) }
  // The answer names its figures, because it stays in sight while another one is read.
  const { data, error } = useFigures(['communes', ids, question], async (api) => ({
    ids,
    all: await api.figuresByCommune(ids, question),
  }))
  const communes = data?.ids.join() === ids.join() ? data.all : undefined
  return { communes, error, question, index: ids.indexOf(card.id) }
}

/** A table with more rows than a screen shows can be searched. */
const searchableFrom = 15

export function Communes({ ask, aside, ...compared }: Compared & { ask: Ask; aside?: ReactNode }) {
  const { cards, card, period } = compared
  const { t, label, amount, number, plain } = useFigureWords()
  const { communes, error, question, index } = useCommunes(compared)
  const [words, setWords] = useState('')
  const atCentre = useAtCentre()
  const covers = useCoverText()
  const rows = communes && rank(communes, index, card)
  const missing = ({ reach }: CommuneFigures) => {
    const gap = reach.coverage?.gaps[0]
    return gap === undefined ? covers(reach) : gapText(gap, t)
  }
  const lacksOf = (commune: CommuneFigures) => {
    const { coverage, cover } = commune.reach
    const [gap] = coverage?.gaps ?? []
    const lacking = gap !== undefined || (cover !== undefined && cover.complete !== cover.communes)
    const outdated = commune.standings[index]?.apart === 'incomplete'
    return [
      lacking || outdated ? missing(commune) : '',
      gap?.reason === 'never' ? t('figures.unheard') : outdated ? t('figures.ranking.needsData') : '',
      ...(commune.reach.short_sources ?? []).map(({ says }) => label(says)),
    ]
  }
  const missesTarget = (row: Ranked) => {
    const value = rankedValue(row, index)
    return value !== null && card.target !== null && !meets(value, card.target, card)
  }
  const most = Math.max(
    card.max ?? (card.unit === 'percent' ? 100 : (card.target ?? 0)),
    ...(rows ?? []).map(({ values }) => values[index]?.value ?? 0),
  )
  const exported = (figure: Card, i: number): Column<Ranked> => ({
    id: figure.id,
    header: label(figure.label),
    kind: 'number',
    only: 'export',
    value: ({ values: { [i]: one } }) =>
      one && (one.value === null ? amount(one, 'count') : Number(one.value.toFixed(figure.unit === 'decimal' ? 4 : 2))),
  })
  const columns: (Column<Ranked> | false)[] = [
    // A figure that has no better side is only listed, since a first place would praise the largest count.
    card.better !== undefined && {
      id: 'place',
      header: t('figures.ranking.place'),
      width: 'fit',
      only: 'wide',
      value: ({ place }) => place ?? '–',
    },
    {
      id: 'name',
      header: t('figures.commune'),
      primary: true,
      sortable: 'asc',
      value: ({ name }) => name,
      detail: (row) => row.values[index]?.state === 'known' && apartText(row, index, t),
    },
    {
      id: 'bar',
      header: '',
      heading: card.target ? (
        <small>{t('figures.ranking.key', { value: number(card.target, card.unit) })}</small>
      ) : undefined,
      width: '28%',
      cell: (row) => (
        <Bar
          value={row.values[index]?.value ?? 0}
          most={most}
          target={card.target}
          tone={
            row.place === null
              ? 'quiet'
              : row.standings[index]?.band === 'poor'
                ? 'bad'
                : missesTarget(row)
                  ? 'wait'
                  : undefined
          }
        />
      ),
    },
    {
      id: 'now',
      header: t('figures.value'),
      kind: 'badge',
      width: 'fit',
      sortable: card.better === 'high' ? 'asc' : 'desc',
      sortValue: (row) => rankedValue(row, index),
      cell: (row) =>
        row.values[index] && (
          <Value
            of={card}
            amount={row.values[index]}
            lacks={lacksOf(row)}
            to={withQuery(overviewPaths.figure(card.id), { ...question, commune: row.code })}
            onOpen={() => location.pathname === overviewPaths.figure(card.id) && ask({ commune: row.code })}
          />
        ),
    },
    ...cards.map(exported),
    rows?.some(({ standings }) => standings[index]?.cases !== undefined) === true && {
      id: 'cases',
      header: t('figures.ranking.cases'),
      kind: 'number',
      width: '6.5em',
      only: 'wide',
      sortable: 'desc',
      value: ({ standings }) => standings[index]?.cases,
      cell: ({ standings }) => plain(standings[index]?.cases ?? 0),
    },
    atCentre && {
      id: 'heard',
      header: t('centre.cover.heard'),
      kind: 'number',
      width: '8.6em',
      cell: ({ reach: { cover } }) => cover && `${plain(cover.heard)} / ${plain(cover.communes)}`,
    },
    { id: 'missing', header: t('figures.missing'), value: missing, only: 'export' },
  ]
  // A directive measures the whole figure, which a commune may meet although it misses the target in one part.
  const behind = compared.only?.key === undefined ? (rows ?? []).filter(missesTarget).map(({ code }) => code) : []
  // A long ranking would show only its best, so it begins at the other end while some miss the target.
  const worstFirst = rows !== undefined && rows.length >= searchableFrom && rows.some(missesTarget)
  const tools = (
    <div className={css.tools}>
      {rows !== undefined && rows.length >= searchableFrom && (
        <TextInput
          w={130}
          aria-label={t('figures.findCommune')}
          placeholder={t('figures.findCommune')}
          value={words}
          onChange={(event) => setWords(event.currentTarget.value)}
        />
      )}
      {aside}
      {behind.length > 0 && <IssueButton quiet figure={card} question={{}} communes={behind} />}
    </div>
  )
  return (
    <Panel title={t('figures.communes')} aside={tools}>
      <Table
        key={`${card.id} ${worstFirst}`}
        sort={worstFirst ? { column: 'now', desc: card.better === 'low' } : undefined}
        exportable
        className={css.compared}
        label={`${label(card.label)} ${showPeriod(period)}`}
        columns={columns.filter((column) => column !== false)}
        rows={rows?.filter(({ name }) => folded(name).includes(folded(words.trim())))}
        error={error}
        rowKey={({ code }) => code}
        onOpen={({ code }) => ask({ commune: code })}
        rowProps={({ code, place }) => ({ 'data-commune': code, tone: place === null ? 'muted' : undefined })}
      />
    </Panel>
  )
}

/** For the page's `Method`: which units get no rank. */
export function RankingMethod() {
  const { t } = useWords(overviewTexts)
  return (
    <Topic title={t('figures.topics.ranking')}>
      <Paragraphs texts={[t('figures.ranking.whyApart'), t('figures.ranking.needsData')]} />
    </Topic>
  )
}

/** Names the one commune that a province's page is about, and leads back to all. */
export function OneCommune({ code, ask }: { code: string; ask: Ask }) {
  const { t } = useWords(overviewTexts)
  const name = [...useSuccessors(), ...(useJoined().data ?? [])].find((commune) => commune.code === code)?.name
  return (
    <div className={css.line}>
      <h2>{name ?? code}</h2>
      <Button
        className={css.tools}
        variant="default"
        size="compact-sm"
        onClick={() => ask({ commune: '', by: '', key: '' })}
      >
        {t('figures.wholeProvince')}
      </Button>
    </div>
  )
}
