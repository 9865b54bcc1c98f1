// A line to another machine, in words.
import type { Peer } from '../../base/api/types'
import { showMoment } from '../../base/format/time'
import type { Translate } from '../../base/i18n'
import type { provinceJoinFirstTexts } from '../../peers/joining/provincejoin/texts.first'
import type { networkTexts } from './texts'

type LineState = 'connected' | 'down' | 'cut' | 'lost' | 'refuses'

export function lineState(peer: Peer): LineState {
  if (peer.lost === true) return 'lost'
  if (peer.refuses === true) return 'refuses'
  if (peer.cut) return 'cut'
  return peer.connected ? 'connected' : 'down'
}

/** The peer whose refusal keeps this machine's saves from arriving: the province, or any if none is connected. */
export function refuserOf(peers: Peer[]): Peer | undefined {
  const connected = peers.some((peer) => peer.connected)
  return peers.find(({ refuses, role }) => refuses === true && (role === 'province' || !connected))
}

/** Empty while the line is up, when the last contact is now. */
export function contactText(peer: Peer, t: Translate<typeof networkTexts | typeof provinceJoinFirstTexts>): string {
  if (lineState(peer) === 'connected' && !peer.why_not) return ''
  const last =
    peer.last_contact_ms === null ? t('line.never') : t('line.lastContact', { at: showMoment(peer.last_contact_ms) })
  const why = peer.why_not === null || peer.why_not === '' ? '' : ` · ${t('line.reason', { why: peer.why_not })}`
  return last + why
}
