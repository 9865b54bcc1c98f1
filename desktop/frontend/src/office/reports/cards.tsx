// What stands below a report: the records behind a cell, the sendings, the communes.
import { useInfiniteQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { Link, paths } from '../../base/ui/router'
import { showDay, showMoment } from '../../base/format/time'
import { capital, dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { captionOf } from '../../feature/record/naming'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { TickMark } from '../../base/ui/Tick'
import { useAtCentre } from '../../feature/network/level'
import { useDeliveries } from '../../server/relay/Deliveries'
import { stateOf } from '../../server/relay/words'
import { useHasProvince, groupedValue } from './queries'
import css from './reports.module.css'
import { type ReportCell, type ReportCommune, type ReportPage, reportsCalls } from './calls'
import { relayTexts } from '../../server/relay/texts'
import { reachOf } from './ShortSources'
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
  const { name, value, counts, counted, last } = cell.input
  const differs = counted !== undefined && counted !== value
  return (
    <ul className={css.card} data-card="cell">
      <li>
        <h2>{value === '' ? name : `${name}: ${groupedValue(cell)}`}</h2>
        {!differs && <small>{counts ? label(counts) : t('reports.byHand')}</small>}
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
  const unsent = !useHasProvince() && report.disaster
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
      <TickMark tick={tick} />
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

export function Communes({ page, onOpen }: { page: ReportPage; onOpen: (code: string) => void }) {
  const { t, label } = useWords(reportsTexts, relayTexts)
  const partOf = (c: ReportCommune) => page.disaster?.parts?.find(({ code }) => code === c.code)
  const all = [...(page.communes ?? [])].sort((a, b) => a.name.localeCompare(b.name, 'vi'))
  const lacks = (c: ReportCommune) => c.missing || (c.sent_ms === 0 && !partOf(c)?.told)
  const atCentre = useAtCentre()
  const deliveries = useDeliveries(`report/${page.report.id}`, atCentre).data?.provinces
  const arrival = (c: ReportCommune) => {
    if (!atCentre) return t(c.arrived ? 'reports.arrived' : 'reports.onWay')
    const delivery = deliveries?.find(({ code }) => code === c.code)
    return delivery !== undefined && stateOf(delivery, t)
  }
  const standing = (c: ReportCommune, part = partOf(c)) => [
    part !== undefined && label(part.summary),
    part?.told === true && t('reports.storm.centre.told', { at: showMoment(part.at_ms) }),
    c.sent_ms > 0 && t('reports.sentAt', { at: showMoment(c.sent_ms) }),
    c.coverage !== undefined && t('reports.centre.coverage', c.coverage),
    c.final && t('reports.isFinal'),
    c.missing && c.reminded_ms > c.sent_ms && t('reports.reminded', { at: showMoment(c.reminded_ms) }),
    c.missing && arrival(c),
  ]
  const groups = [
    [page.report.disaster ? 'missingToday' : 'missing', all.filter(lacks)],
    ['have', all.filter((c) => !lacks(c))],
  ] as const
  return groups.map(([title, communes]) => (
    <ul key={title} className={css.card} data-card={title} hidden={communes.length === 0}>
      <li>
        <h2>{t(`reports.${title}`, { n: communes.length })}</h2>
      </li>
      {communes.map((c) => (
        <li key={c.code}>
          {c.sent_ms === 0 ? (
            c.name
          ) : (
            <button type="button" className={css.link} onClick={() => onOpen(c.code)}>
              {c.name}
            </button>
          )}
          <small>{dotted(...standing(c))}</small>
          {page.short_by_commune?.[c.code]?.map((source) => (
            <small key={source.name} className={css.short}>
              {capital(reachOf(source, t))}
            </small>
          ))}
        </li>
      ))}
    </ul>
  ))
}
