// A province's communes side by side, each with what is missing of it.
import { Button, TextInput } from '@mantine/core'
import { useState } from 'react'
import type { Card, CommuneFigures, Period, Reach } from '../api/figures'
import { Link, paths } from '../app/router'
import { useCoverText } from '../centre/Cover'
import { folded } from '../format/fold'
import { useWords } from '../i18n'
import { useJoined } from '../province/useJoined'
import { ExportTable } from '../sheets/Export'
import { Value } from './Cards'
import css from './kpi.module.css'
import { periodText, showPeriod } from './periods'
import { useFigures, withQuery, type Ask } from './queries'
import { missingText } from './Reach'
import { Awaited, Panel } from './Sheet'
import { useFigureWords } from './words'

export function Communes({ cards, period, ask }: { cards: Card[]; period: Period; ask: Ask }) {
  const { t, label, amount } = useFigureWords()
  const ids = cards.map(({ id }) => id)
  const communes = useFigures(['communes', ids, period], (api) => api.figuresByCommune(ids, periodText(period)))
  const [words, setWords] = useState('')
  const worstFirst = (column: number) => ({ column, up: cards[column]?.better === 'high' })
  const [order, setOrder] = useState(
    worstFirst(
      Math.max(
        0,
        cards.findIndex((card) => card.better !== undefined),
      ),
    ),
  )
  const rank = ({ values }: CommuneFigures) => {
    const value = values[order.column]?.value ?? null
    return value === null ? Number.MAX_VALUE : order.up ? value : -value
  }
  const rows = (communes.data ?? [])
    .filter(({ name }) => folded(name).includes(folded(words.trim())))
    .sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name, 'vi'))
  const covers = useCoverText()
  const missing = (reach: Reach) =>
    covers(reach) || reach.missing.map((machine) => missingText(machine, t)).join('; ') || t('figures.nothingMissing')
  const table = () => ({
    columns: [t('figures.commune'), ...cards.map((card) => label(card.label)), t('figures.missing')].map((heading) => ({
      heading,
    })),
    rows: rows.map(({ name, values, reach }) => [
      name,
      ...values.map((one) => (one.value === null ? amount(one, 'count') : Number(one.value.toFixed(2)))),
      missing(reach),
    ]),
  })
  const search = (
    <div className={css.tools}>
      <TextInput
        size="xs"
        aria-label={t('figures.findCommune')}
        placeholder={t('figures.findCommune')}
        value={words}
        onChange={(event) => setWords(event.currentTarget.value)}
      />
      <ExportTable title={`${t('figures.communes')} ${showPeriod(period)}`} table={table} />
    </div>
  )
  return (
    <Panel title={t('figures.communes')} aside={search}>
      <Awaited query={communes} />
      <div className={css.scrolls}>
        <table className={css.table}>
          <thead>
            <tr>
              <th scope="col">{t('figures.commune')}</th>
              {cards.map((card, i) => (
                <th
                  key={card.id}
                  scope="col"
                  className={css.number}
                  aria-sort={i !== order.column ? 'none' : order.up ? 'ascending' : 'descending'}
                >
                  <button
                    type="button"
                    onClick={() => setOrder(i === order.column ? { column: i, up: !order.up } : worstFirst(i))}
                  >
                    {label(card.name)} {i === order.column && (order.up ? '↑' : '↓')}
                  </button>
                </th>
              ))}
              <th scope="col">{t('figures.missing')}</th>
            </tr>
          </thead>
          <tbody>
            {rows.map(({ code, name, values, reach }) => (
              <tr key={code} data-commune={code}>
                <th scope="row">
                  <button type="button" onClick={() => ask({ commune: code })}>
                    {name}
                  </button>
                </th>
                {cards.map((card, i) => (
                  <td key={card.id} className={css.number}>
                    <Link
                      to={withQuery(paths.figure(card.id), { commune: code, period: periodText(period) })}
                      onClick={() => location.pathname === paths.figure(card.id) && ask({ commune: code })}
                    >
                      {values[i] && <Value of={card} amount={values[i]} />}
                    </Link>
                  </td>
                ))}
                <td>
                  <small>{missing(reach)}</small>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </Panel>
  )
}

/** Names the one commune that a province's page is about, and leads back to all. */
export function OneCommune({ code, ask }: { code: string; ask: Ask }) {
  const { t } = useWords()
  const name = useJoined().data?.find((commune) => commune.code === code)?.name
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
