// What stands below a report: the records behind a cell, and the sendings.
import { useInfiniteQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { Link, paths } from '../../base/ui/router'
import { showDay, showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { captionOf } from '../../feature/record/naming'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { TickMark } from '../../base/ui/Tick'
import { useUnsent, groupedValue } from './queries'
import css from './reports.module.css'
import { type ReportCell, type ReportPage, reportsCalls } from './calls'
import { reportsTexts } from './texts'

export function CellCard({
  id,
  cell,
  showsLast,
  onReset,
}: {
  id: string
  cell: ReportCell | undefined
  /** False for a sent disaster report, whose `last` is the latest sending and not the one before it. */
  showsLast: boolean
  onReset: ((ref: string) => void) | undefined
}) {
  const { t, label } = useWords(reportsTexts)
  if (cell?.input === undefined) return <p className={css.facts}>{t('reports.choose')}</p>
  const { name, kind, value, counts, counted, last } = cell.input
  const source = counts
    ? t('reports.takenFrom', { source: label(counts) })
    : t(kind === 'number' || kind === 'rate' ? 'reports.byHand' : 'reports.wordsByHand')
  const differs = counted !== undefined && counted !== value
  return (
    <ul className={css.card} data-card="cell">
      <li>
        <h2>{value === '' ? name : `${name}: ${groupedValue(cell)}`}</h2>
        {!differs && <small>{source}</small>}
        {showsLast && last !== undefined && <small>{t('reports.last', { value: last })}</small>}
      </li>
      {differs && (
        <li>
          {t('reports.counted', { value: counted })}{' '}
          {onReset && (
            <button type="button" className={css.link} onClick={() => onReset(cell.ref)}>
              {t('reports.reset')}
            </button>
          )}
          {counts && <small>{label(counts)}</small>}
        </li>
      )}
      {counts && <Rows id={id} cell={cell.ref} />}
    </ul>
  )
}

function Rows({ id, cell }: { id: string; cell: string }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const found = useInfiniteQuery({
    queryKey: ['records', 'report-rows', id, cell],
    queryFn: ({ pageParam }) => api.reportRows(id, cell, pageParam),
    initialPageParam: 0,
    getNextPageParam: ({ left, next }) => (left > 0 ? next : null),
  })
  const pages = found.data?.pages ?? []
  const hidden = pages.reduce((sum, page) => sum + page.hidden, 0)
  return (
    <>
      {pages
        .flatMap(({ rows }) => rows)
        .map(({ task, received_ms: received, resolved_ms: resolved }) => (
          <li key={task.id}>
            <Link to={paths.record(task.collection, task.id)}>{captionOf(task, t) || task.code}</Link>
            <small>
              {[
                received !== null && t('reports.received', { day: showDay(received) }),
                resolved !== null && t('reports.resolved', { day: showDay(resolved) }),
              ]
                .filter(Boolean)
                .join(', ')}
            </small>
          </li>
        ))}
      {hidden > 0 && <li>{t('reports.hidden', { n: hidden })}</li>}
      {found.hasNextPage && (
        <li>
          <button type="button" className={css.link} onClick={() => void found.fetchNextPage()}>
            {t('reports.more', { n: pages.at(-1)?.left ?? 0 })}
          </button>
        </li>
      )}
      {found.isError && (
        <li>
          <ProblemNote error={found.error} />
        </li>
      )}
    </>
  )
}

export function Sendings({
  page: { sendings, report },
  shown,
  onOpen,
}: {
  page: ReportPage
  shown: number | undefined
  onOpen: (sending: number) => void
}) {
  const { t } = useWords(reportsTexts)
  const unsent = useUnsent(report)
  const [expanded, setExpanded] = useState(false)
  if (!sendings) return null
  // A disaster has many, and only the last matters in the storm.
  const folded = report.disaster && !expanded ? sendings.length - 1 : 0
  const rows = sendings.map(({ at_ms: at, by, tick, final }, i) => (
    <li key={i} aria-current={shown === i + 1}>
      <button type="button" className={css.link} onClick={() => onOpen(i + 1)}>
        {t('reports.sending', { n: i + 1, at: showMoment(at) })}
      </button>
      <small>{final ? `${by} · ${t('reports.isFinal')}` : by}</small>
      {!report.own && <TickMark tick={tick} />}
    </li>
  ))
  return (
    <ul className={css.card} data-card="sendings">
      <li>
        <h2>{t(unsent ? 'relief.kept' : 'reports.sendings')}</h2>
      </li>
      {rows.slice(folded).reverse()}
      {folded > 0 && (
        <li>
          <button type="button" className={css.link} onClick={() => setExpanded(true)}>
            {t('reports.storm.earlier', { n: folded })}
          </button>
        </li>
      )}
    </ul>
  )
}
