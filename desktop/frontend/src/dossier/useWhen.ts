import { showMoment, showSince } from '../format/time'
import { useNow } from '../node/useNow'

/** Words a moment as briefly as today allows, such as "8:40" or "8:40, 5/11". */
export function useWhen(): (ms: number) => string {
  const now = useNow()
  return (ms) => (now === null ? showMoment(ms) : showSince(ms, now))
}

/** As useWhen, for a deadline. One of 00:00 is a day without an hour, and ends with that day. */
export function useDeadline(): (ms: number) => string {
  const when = useWhen()
  return (ms) => when(showMoment(ms).endsWith('00:00') ? ms + 86_399_999 : ms)
}
