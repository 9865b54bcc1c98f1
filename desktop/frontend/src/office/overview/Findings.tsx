// What a leader's first page opens with: at most three unusual changes, or one line if there is none.
import { useAtProvince, useRights } from '../../base/api/queries'
import { capital, dotted } from '../../base/format/text'
import { Chip } from '../../base/ui/Chip'
import { Link } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { IssueButton } from '../directives/IssueDialog'
import { Caveats } from './Caveats'
import { sentences, useChangeWords } from './changeWords'
import css from './kpi.module.css'
import { periodText, showPeriod } from './periods'
import { useFigures, withQuery } from './queries'
import { Panel } from './Sheet'
import { meets } from './words'
import type { Finding, Question } from './calls'
import { overviewPaths } from './paths'

export function Findings() {
  const { t } = useChangeWords()
  const province = useAtProvince()
  const { data, isError } = useFigures(['findings'], (api) => api.figureFindings(), useRights().may('figures'))
  if (isError) return <p className={css.reach}>{t('figures.changes.unavailable')}</p>
  if (data === undefined) return null
  const caveats = [
    data.incomplete > 0 &&
      (province ? t('figures.changes.leftOut', { n: data.incomplete }) : t('figures.changes.usual.incomplete')),
    data.judged > 0 && data.unjudged > 0 && t('figures.changes.unjudged'),
  ]
  if (data.findings.length === 0) {
    const verdict = data.judged === 0 ? 'cannotTell' : data.unjudged + data.incomplete > 0 ? 'partly' : 'nothing'
    return (
      <p className={css.reach} data-findings={verdict}>
        {t(`figures.changes.${verdict}`, { period: showPeriod(data.period) })} <Caveats items={caveats} />
      </p>
    )
  }
  return (
    <Panel
      title={t('figures.changes.title')}
      aside={
        <span className={css.reach}>
          {data.more > 0 && t('figures.changes.more', { n: data.more })} <Caveats items={caveats} />
        </span>
      }
    >
      <ul className={css.rows} data-findings="some">
        {data.findings.map((finding) => (
          <Row
            key={`${finding.card.id} ${finding.only?.key}`}
            finding={finding}
            wider={finding.period.from !== data.period.from}
          />
        ))}
      </ul>
    </Panel>
  )
}

/** A finding about a `wider` period gives no value, which would seem to contradict the page's. */
function Row({ finding, wider }: { finding: Finding; wider: boolean }) {
  const { card, by, only, part, period, worse, procedures } = finding
  const words = useChangeWords()
  const { t, label } = words
  const atCentre = useAtCentre()
  const { usual } = card
  const now = usual?.points.at(-1)
  if (usual === undefined || now === undefined) return null
  const about = (unit?: { key: string }): Question => {
    if (by === 'commune') return unit ? { commune: unit.key } : {}
    return { ...(by && { by }), ...(unit && { key: unit.key }) }
  }
  // A province splits a commune's figure only when it is asked to, because it has to read the records.
  const split = only && !atCentre ? (card.id.startsWith('dossiers.') ? 'sector' : 'kind') : undefined
  const stillShort =
    !worse &&
    !wider &&
    usual.left_out === 0 &&
    card.target !== null &&
    !meets(now.value, card.target, card) &&
    t('figures.changes.stillShort', { target: words.number(card.target, card.unit) })
  return (
    <li data-finding={(only ?? part)?.key ?? ''}>
      <Chip tone={worse ? 'bad' : 'plain'}>{t(worse ? 'figures.changes.worse' : 'figures.changes.better')}</Chip>
      <div className={css.finding}>
        <Link to={withQuery(overviewPaths.figure(card.id), { period: periodText(period), by: split, ...about(only) })}>
          {only && `${capital(words.partName(by, only))} · `}
          {t(wider ? 'figures.changes.findingWider' : 'figures.changes.finding', {
            period: showPeriod(period),
            figure: dotted(
              capital(label(card.label)),
              usual.left_out > 0 ? t('figures.changes.onlyComplete') : undefined,
            ),
            value: words.number(now.value, card.unit),
            direction: words.direction(usual),
          })}
        </Link>
        <p className={css.reach}>
          {sentences(words.range(usual, card), part && words.named(by, part, card), stillShort)}
        </p>
      </div>
      <div className={css.tools}>
        <IssueButton figure={card} question={about(only ?? part)} procedures={procedures ?? []} />
      </div>
    </li>
  )
}
