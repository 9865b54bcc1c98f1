// A province's communes side by side, each with what is missing of it.
import { Button, NativeSelect, TextInput } from '@mantine/core'
import { useState } from 'react'
import { Link } from '../../base/ui/router'
import { useCoverText } from './Cover'
import { useAtCentre } from '../../feature/network/level'
import { folded } from '../../base/format/fold'
import { useWords } from '../../base/i18n'
import { useJoined, useSuccessors } from '../../feature/network/useJoined'
import { Table, type Column } from '../../base/ui/Table'
import { Value } from './Cards'
import { GapMark, gapText } from './Coverage'
import { FigureMap } from './FigureMap'
import css from './kpi.module.css'
import { periodText, showPeriod } from './periods'
import { useFigures, withQuery, type Ask } from './queries'
import { rankedValue } from './rank'
import own from './ranking.module.css'
import { Panel } from './Sheet'
import { apartText } from './standing'
import { useFigureWords } from './words'
import type { Card, CommuneFigures, Period, Question } from './calls'
import { overviewPaths } from './paths'
import { watchTexts } from '../../server/watch/texts'
import { overviewTexts } from './texts'

/** With a key in `only`, just that part of each commune's records is counted. */
type Props = { cards: Card[]; period: Period; ask: Ask; only?: Question; withMap?: boolean }

export function Communes({ cards, period, ask, only, withMap = true }: Props) {
  const { t, label, amount } = useFigureWords(watchTexts)
  const ids = cards.map(({ id }) => id)
  const question = { ...(only?.key !== undefined && only), period: periodText(period) }
  const communes = useFigures(['communes', ids, question], (api) => api.figuresByCommune(ids, question))
  const [mappedId, setMappedId] = useState('')
  const [words, setWords] = useState('')
  const atCentre = useAtCentre()
  const covers = useCoverText()
  const gapOf = ({ reach }: CommuneFigures) => reach.coverage?.gaps[0]
  const missing = (commune: CommuneFigures) => {
    const gap = gapOf(commune)
    return gap === undefined ? covers(commune.reach) : gapText(gap, t)
  }
  const unheard = communes.data?.some(
    (commune) => gapOf(commune)?.reason === 'never' && commune.values.some(({ state }) => state === 'unknown'),
  )
  const worstFirst = (card: Card) => (card.better === 'high' ? 'asc' : 'desc')
  const figureColumn = (card: Card, i: number): Column<CommuneFigures> => ({
    id: card.id,
    header: label(card.label),
    kind: 'number',
    sortable: worstFirst(card),
    sortValue: (commune) => rankedValue(commune, i),
    value: ({ values: { [i]: one } }) =>
      one && (one.value === null ? amount(one, 'count') : Number(one.value.toFixed(card.unit === 'decimal' ? 4 : 2))),
    cell: (commune) => (
      <Link
        to={withQuery(overviewPaths.figure(card.id), { ...question, commune: commune.code })}
        onClick={() => location.pathname === overviewPaths.figure(card.id) && ask({ commune: commune.code })}
      >
        {commune.values[i] && <Value of={card} amount={commune.values[i]} bounds={atCentre} />}
        {commune.values[i]?.state === 'known' && <small className={own.apart}>{apartText(commune, i, t)}</small>}
      </Link>
    ),
  })
  const columns: Column<CommuneFigures>[] = [
    {
      id: 'name',
      header: t('figures.commune'),
      sortable: 'asc',
      value: ({ name }) => name,
      cell: (commune) => (
        <>
          <button type="button" className={css.link} onClick={() => ask({ commune: commune.code })}>
            {commune.name}
          </button>
          <GapMark
            gap={gapOf(commune)}
            values={cards.flatMap((figure, i) => (commune.values[i] ? [{ figure, amount: commune.values[i] }] : []))}
          />
        </>
      ),
    },
    ...cards.map(figureColumn),
    { id: 'missing', header: t('figures.missing'), value: missing, ...(!atCentre && { only: 'export' }) },
  ]
  const first = cards.find((card) => card.better !== undefined) ?? cards[0]
  const mapped = cards.find(({ id }) => id === mappedId) ?? first
  const choice = cards.length > 1 && (
    <NativeSelect
      aria-label={t('figures.figure')}
      value={mapped?.id}
      data={cards.map((card) => ({ value: card.id, label: label(card.label) }))}
      onChange={(event) => setMappedId(event.currentTarget.value)}
    />
  )
  const search = (
    <TextInput
      className={css.tools}
      aria-label={t('figures.findCommune')}
      placeholder={t('figures.findCommune')}
      value={words}
      onChange={(event) => setWords(event.currentTarget.value)}
    />
  )
  return (
    <>
      <Panel title={t('figures.communes')} aside={search}>
        <div className={css.scrolls}>
          <Table
            exportable
            label={`${t('figures.communes')} ${showPeriod(period)}`}
            columns={columns}
            rows={communes.data?.filter(({ name }) => folded(name).includes(folded(words.trim())))}
            error={communes.error}
            empty={t('offices.nothing')}
            sort={first && { column: first.id, desc: worstFirst(first) === 'desc' }}
            rowKey={({ code }) => code}
            rowProps={({ code }) => ({ 'data-commune': code })}
          />
        </div>
        {unheard && <p>{t('figures.unheard')}</p>}
      </Panel>
      {withMap && mapped && communes.data?.[0] && (
        <FigureMap
          card={mapped}
          communes={communes.data}
          index={cards.indexOf(mapped)}
          question={question}
          aside={choice}
        />
      )}
    </>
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
