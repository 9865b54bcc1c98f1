// A line to another machine, in words.
import type { Peer } from '../api/types'
import { showMoment } from '../format/time'
import type { Translate } from '../i18n'

export type LineState = 'connected' | 'down' | 'cut' | 'lost'

export function lineState(peer: Peer): LineState {
  if (peer.lost === true) return 'lost'
  if (peer.cut) return 'cut'
  return peer.connected ? 'connected' : 'down'
}

export function contactText(peer: Peer, t: Translate): string {
  const last =
    peer.last_contact_ms === null ? t('line.never') : t('line.lastContact', { at: showMoment(peer.last_contact_ms) })
  const why = peer.why_not === null || peer.why_not === '' ? '' : ` · ${t('line.reason', { why: peer.why_not })}`
  return last + why
}
