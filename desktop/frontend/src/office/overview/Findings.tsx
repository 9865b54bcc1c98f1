// At most three unusual changes, or one line if there is none. Each is a sentence, a chart and a button for a directive.
import { useState } from 'react'
import { useAtProvince, useRights } from '../../base/api/queries'
import { dotted } from '../../base/format/text'
import { Icon } from '../../base/ui/icons'
import { Link } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { IssueButton } from '../directives/IssueDialog'
import { sentences, useChangeWords } from './changeWords'
import { Graph } from './Graph'
import css from './kpi.module.css'
import { Mark, Paragraphs, Topic } from './Method'
import { periodText, showPeriod } from './periods'
import { useFigures, withQuery } from './queries'
import { meets } from './words'
import type { Finding, Question } from './calls'
import { overviewPaths } from './paths'

function useFindings() {
  const { t, label } = useChangeWords()
  const province = useAtProvince()
  const { data, isError } = useFigures(['findings'], (api) => api.figureFindings(), useRights().may('figures'))
  const { incomplete = 0, judged = 0, unjudged = 0, more = 0 } = data ?? {}
  const lacks = [
    ...(data?.short_sources ?? []).map(({ says }) => label(says)),
    incomplete > 0 &&
      (province ? t('figures.changes.leftOut', { n: incomplete }) : t('figures.changes.usual.incomplete')),
    (judged === 0 || unjudged > 0) && t('figures.changes.unjudged'),
    more > 0 && t('figures.changes.more', { n: more }),
  ]
  return { data, isError, lacks }
}

/** For the page's `Method`: what was searched for changes, and what wasn't. */
export function FindingsMethod() {
  const { t } = useChangeWords()
  const { data, lacks } = useFindings()
  return (
    data && (
      <Topic title={t('figures.topics.findings')}>
        <Paragraphs texts={[t('figures.changes.how', { period: showPeriod(data.period) }), ...lacks]} />
      </Topic>
    )
  )
}

/** One finding at a time shows its chart. That is the first, or with `folded` none until she opens it. */
export function Findings({ folded = false }: { folded?: boolean }) {
  const { t } = useChangeWords()
  const { data, isError, lacks } = useFindings()
  const [open, setOpen] = useState(folded ? -1 : 0)
  if (isError) return <p className={css.remark}>{t('figures.changes.unavailable')}</p>
  if (data === undefined) return null
  if (data.findings.length === 0) {
    const verdict = data.judged === 0 ? 'cannotTell' : data.unjudged + data.incomplete > 0 ? 'partly' : 'nothing'
    return (
      <div className={css.remark} data-findings={verdict}>
        {t(`figures.changes.${verdict}`)} <Mark reasons={lacks} />
      </div>
    )
  }
  return (
    <ul className={css.findings} aria-label={t('figures.changes.title')} data-findings="some">
      {data.findings.map((finding, i) => (
        <Row
          key={`${finding.card.id} ${finding.only?.key}`}
          finding={finding}
          wider={finding.period.from !== data.period.from}
          open={i === open}
          toggle={() => setOpen(i === open ? -1 : i)}
          lacks={i === 0 ? lacks : []}
        />
      ))}
    </ul>
  )
}

type RowProps = { finding: Finding; wider: boolean; open: boolean; toggle: () => void; lacks: (string | false)[] }

/** A finding about a `wider` period gives no value, which would seem to contradict the page's. */
function Row({ finding, wider, open, toggle, lacks }: RowProps) {
  const { card, by, only, part, period, worse, procedures } = finding
  const words = useChangeWords()
  const { t, label, number } = words
  const atCentre = useAtCentre()
  const { usual, unit, target } = card
  const now = usual?.points.at(-1)
  if (usual === undefined || now === undefined) return null
  const about = (place?: { key: string }): Question => {
    if (by === 'commune') return place ? { commune: place.key } : {}
    return { ...(by && { by }), ...(place && { key: place.key }) }
  }
  // A province splits a commune's figure only when it is asked to, because it has to read the records.
  const split = only && !atCentre ? (card.id.startsWith('dossiers.') ? 'sector' : 'kind') : undefined
  const stillShort =
    !worse &&
    !wider &&
    usual.left_out === 0 &&
    target !== null &&
    !meets(now.value, target, card) &&
    t('figures.changes.stillShort', { target: number(target, unit) })
  const kind = card.id.endsWith('.punctual') ? 'figures.changes.onTime' : 'figures.changes'
  const values = t(`${kind}.${wider ? 'valuesWider' : 'values'}`, {
    period: dotted(showPeriod(period), usual.left_out > 0 && t('figures.changes.onlyComplete')),
    value: usual.left_out > 0 ? words.judgedValue(usual, card) : number(now.value, unit),
    low: number(usual.low ?? 0, unit),
    high: number(usual.high ?? 0, unit),
  })
  const issue = <IssueButton quiet={!open} figure={card} question={about(only ?? part)} procedures={procedures ?? []} />
  return (
    <li data-finding={(only ?? part)?.key ?? ''} data-worse={worse}>
      <div>
        <button type="button" aria-expanded={open} title={label(card.label)} onClick={toggle}>
          {worse && <Icon name="warning" />} {words.headline(finding, usual)}{' '}
          <Icon name={open ? 'up' : 'down'} size={12} />
        </button>
        <div className={css.soft}>
          {sentences(values, part && words.named(by, part, card), stillShort)} <Mark reasons={lacks} />
        </div>
      </div>
      {/* The sentence names what was judged, so here the chart may leave communes out. */}
      {open && <Graph large card={{ ...card, usual: { ...usual, left_out: 0 } }} periods={[period]} />}
      <div className={css.tools}>
        {issue}
        {open && (
          <Link
            to={withQuery(overviewPaths.figure(card.id), { period: periodText(period), by: split, ...about(only) })}
          >
            {t('figures.ranking.details')}
          </Link>
        )}
      </div>
    </li>
  )
}
