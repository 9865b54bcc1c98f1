// How far the saves have come: a picture of their way, and a sentence about what hasn't arrived yet.
// It never says more than the node knows.
import { Fragment } from 'react'
import type { NodeState } from '../../base/api/types'
import { showCount } from '../../base/format/number'
import { showSince } from '../../base/format/time'
import { useWords, type Translate } from '../../base/i18n'
import { lineState, refuserOf } from './line'
import { sendingText } from './mainAway'
import { UnsentFiles } from './UnsentFiles'
import { ageText } from './age'
import { hasProvince } from '../../base/api/hasProvince'
import { useIsLive } from '../../base/api/isLive'
import { useNow } from '../../base/api/useNow'
import { Link } from '../../base/ui/router'
import { diagnosticsPaths } from '../doctor/paths'
import { diagnosticsFirstTexts } from '../doctor/texts.first'
import { Icon, type IconName } from '../../base/ui/icons'
import css from './standing.module.css'
import { networkTexts } from './texts'

/** An old save is told of by its age from here on. */
const oldMs = 86_400_000

/** The way to the province, where there is one. Otherwise any other machine counts. */
function lineOf(node: NodeState) {
  const states = node.peers.map(lineState)
  const { state, since_ms: last = 0 } = (hasProvince(node) ? node.province_link : undefined) ?? {
    state: states.includes('connected') ? 'connected' : 'down',
    since_ms: Math.max(0, ...node.peers.map((peer) => peer.last_contact_ms ?? 0)),
  }
  if (states.length === 0) return { line: 'none', last } as const
  return { line: state === 'down' && states.includes('cut') ? 'cut' : state, last } as const
}

/** A machine that was cut off isn't just offline: what is saved there goes nowhere. */
function refusalOf({ lost, peers }: NodeState, t: Translate<typeof networkTexts>): string | null {
  if (lost === true) return t('lost.here')
  const who = refuserOf(peers)
  return who === undefined ? null : t('lost.refused', { who: who.name })
}

type Stop = { icon: IconName; reached: boolean }

/** The machines that a save passes after this one, and whether each can be reached now. */
function stopsOf(node: NodeState, line: string): Stop[] {
  const main = node.peers.filter(({ role }) => role === 'box')
  const office: Stop = { icon: 'office', reached: main.some((peer) => lineState(peer) === 'connected') }
  const province: Stop = { icon: 'province', reached: line === 'connected' }
  if (node.role === 'province') return []
  // A PC that calls the province itself passes no main machine.
  const passesOffice = node.role !== 'box' && main.length > 0 && (office.reached || !province.reached)
  return [...(passesOffice ? [office] : []), ...(hasProvince(node) ? [province] : [])]
}

function Way({ from, stops }: { from: IconName; stops: Stop[] }) {
  if (stops.length === 0) return null
  return (
    <span className={css.way}>
      <Icon name={from} size={17} />
      {stops.map(({ icon, reached }) => (
        <Fragment key={icon}>
          <i data-stop={icon} data-reached={reached} />
          <Icon name={icon} size={17} />
        </Fragment>
      ))}
    </span>
  )
}

export function Standing({ node }: { node: NodeState }) {
  const { t, language } = useWords(diagnosticsFirstTexts, networkTexts)
  const now = useNow()
  if (!useIsLive()) return null // What the node last said of its connections no longer holds.
  const { line, last } = lineOf(node)
  const refusal = refusalOf(node, t)
  const { count, oldest_ms: oldest, carried, files = 0 } = node.unsent
  const aged =
    oldest !== null && now !== null && now - oldest >= oldMs
      ? ` ${t('standing.oldest', { age: ageText(oldest, now, t) })}`
      : ''
  const onTheWay =
    carried.length === 0 ? '' : ` ${t('header.carriedBy', { who: carried.map(({ name }) => name).join(', ') })}`
  const noSaves = files > 0 ? <UnsentFiles count={files} /> : t('standing.arrived')
  const alone = line === 'none' || node.role === 'province' || !hasProvince(node)
  const away = refusal === null ? node.main_away : undefined
  const sending = away === undefined ? '' : sendingText(away, t)
  const stops = stopsOf(node, refusal === null ? line : 'refused')
  const hasNetwork = node.peers.some((peer) => peer.connected)
  const main = away?.locked === true ? 'locked' : away !== undefined && hasNetwork ? 'unreachable' : null
  return (
    <Link
      to={diagnosticsPaths.machine}
      className={css.standing}
      data-line={line}
      data-unsent={alone ? undefined : count}
      title={t('standing.more')}
    >
      <Way from={node.role === 'box' ? 'office' : 'here'} stops={stops} />
      {refusal !== null && <b>{refusal}</b>}
      {main !== null && <b>{t(`mainAway.${main}`)}</b>}
      {refusal === null && main === null && line !== 'none' && (
        <b className={line === 'connected' && stops.length > 0 ? 'visually-hidden' : undefined}>
          {(line === 'down' || line === 'cut') && last !== 0 && now !== null
            ? t(`standing.${line}Since`, { at: showSince(last, now) })
            : t(line === 'down' && !alone ? 'standing.never' : `standing.${line}`)}
        </b>
      )}
      {sending !== '' && `${sending} `}
      {alone
        ? node.role !== 'province' && t('standing.alone')
        : count === 0
          ? noSaves
          : t('standing.waiting', { count: showCount(count, language) }) + aged + onTheWay}
    </Link>
  )
}
