// How an office is, in words.
import type { Office } from '../../base/api/types'
import { shortName } from '../../feature/network/shortName'
import { capital, dotted } from '../../base/format/text'
import { dayMs, officeDay, showDay, showSince } from '../../base/format/time'
import { currentLanguage, pick, type Translate } from '../../base/i18n'
import { needsHand } from './useOffices'
import type { AttentionItem, Expected, OfficeNeed, ProvinceOffices, Silence } from './calls'
import type { watchTexts } from './texts'

/** The bits of a contract's days, from the lowest. */
export const weekdays = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'] as const

const yearMinutes = 366 * 24 * 60
const workDays = 0b0011111
const everyDay = 0b1111111

/** "3 ngày", "5 giờ": without the "ago" of other ages. */
function spanText(hours: number, t: Translate<typeof watchTexts>): string {
  return hours >= 48
    ? t('offices.daysLong', { n: Math.floor(hours / 24) })
    : t('offices.hours', { n: Math.max(1, Math.floor(hours)) })
}

function daysText(days: number, t: Translate<typeof watchTexts>): string {
  if (days === everyDay) return t('offices.everyDay')
  if (days === workDays) return t('offices.workDays')
  return weekdays
    .filter((_, n) => (days >> n) & 1)
    .map((day) => t(`offices.days.${day}`))
    .join(', ')
}

export function expectedText(e: Expected, t: Translate<typeof watchTexts>): string {
  if (e.days === 0) return t('offices.expected.any', { silent: spanText(e.silent_hours, t) })
  return t('offices.expected.days', { days: daysText(e.days, t), from: e.from, to: e.to })
}

/** The node words every need. Those that have a time or a schedule to tell are worded more exactly here. */
export function needText(need: OfficeNeed, office: Office, now: number, t: Translate<typeof watchTexts>): string {
  const value = Math.abs(need.value)
  const last = need.last_ms ?? 0
  switch (need.kind) {
    case 'lost':
      return t(last > need.since_ms ? 'watch.need.lostCalls' : 'watch.need.lost', {
        since: showSince(need.since_ms, now),
        last: showSince(last, now),
      })
    case 'replace':
      return t(need.value > 0 ? 'replace.need' : 'replace.needNone')
    case 'missing':
      return t('watch.need.missing', { last: showSince(last, now) })
    case 'locked':
      return t('watch.need.locked', { last: showSince(last, now) })
    case 'unheard':
      return last === 0 ? t('watch.need.neverHeard') : t('watch.need.unheard', { last: showSince(last, now) })
    case 'version':
      return t('watch.need.version', { value, version: need.version ?? '' })
    case 'silent':
      if (office.last_ms === null) return t('offices.neverIn')
      return t('offices.need.silent', {
        age: spanText((now - office.last_ms) / 3_600_000, t),
        expected: expectedText(office.expected, t),
      })
    case 'disk':
      return need.days === null
        ? t('offices.need.disk', { value })
        : t('offices.need.diskDays', { value, days: need.days })
    case 'clock':
      // A machine that holds its time may be right all the same.
      if (value <= 5) return t('offices.need.clockHeld')
      if (value > yearMinutes) return t('watch.need.clockYear', { year: showDay(now + need.value * 60_000).slice(-4) })
      if (value >= 24 * 60) return t('offices.need.clockDay', { day: showDay(now + need.value * 60_000) })
      return t(need.value > 0 ? 'offices.need.clockAhead' : 'offices.need.clockBehind', { value })
    default:
      return need.text === undefined ? need.kind : pick(need.text, currentLanguage())
  }
}

/** A need in the few words of a row. The office's page has `needText`. */
export function shortNeedText(need: OfficeNeed, office: Office, now: number, t: Translate<typeof watchTexts>): string {
  switch (need.kind) {
    case 'lost':
      return t((need.last_ms ?? 0) > need.since_ms ? 'offices.short.lostCalls' : 'offices.short.lost')
    case 'replace':
      return t(need.value > 0 ? 'offices.short.replace' : 'offices.short.replaceNone')
    case 'missing':
    case 'locked':
    case 'unheard':
    case 'version':
      return t(`offices.short.${need.kind}`, { version: need.version ?? '' })
    case 'silent':
      if (office.last_ms === null) return t('offices.short.neverIn')
      return t('offices.short.silent', { age: spanText((now - office.last_ms) / 3_600_000, t) })
    case 'disk':
      return need.days === null ? needText(need, office, now, t) : t('offices.short.disk', { days: need.days })
    case 'clock':
      if (Math.abs(need.value) <= 5) return t('offices.short.clockHeld')
      return Math.abs(need.value) > yearMinutes ? t('offices.short.clockYear') : needText(need, office, now, t)
    default:
      return needText(need, office, now, t)
  }
}

/** What else is known of a need, and what to do about it. */
export function needDetail(need: OfficeNeed, office: Office, t: Translate<typeof watchTexts>): string {
  const isSilent = need.kind === 'silent'
  return dotted(
    isSilent && t(need.value > 0 ? 'watch.neighbours' : 'watch.noReason'),
    isSilent && office.expected.note,
    need.advice !== undefined && pick(need.advice, currentLanguage()),
  )
}

export const dayAndMonth = (ms: number) => showDay(ms).slice(0, 5)

/** "7:12" for today, "24/12" within half a year, or else the whole date. */
export function nearText(ms: number, now: number): string {
  if (officeDay(ms) === officeDay(now)) return showSince(ms, now)
  return Math.abs(now - ms) < 183 * dayMs ? dayAndMonth(ms) : showDay(ms)
}

export function lastText(
  { connected, last_ms: last }: Pick<Office, 'connected' | 'last_ms'>,
  now: number,
  t: Translate<typeof watchTexts>,
): string {
  if (connected) return t('offices.now')
  return last === null ? t('offices.never') : showSince(last, now)
}

/** Days since something, as a column shows it. */
export function dayText(ms: number | null, t: Translate<typeof watchTexts>): string {
  return ms === null ? t('offices.unknown') : showDay(ms)
}

/** What a tile's colour says. */
export type Heap = 'well' | 'wait' | 'bad' | 'quiet'

export function heapOf(office: Office): Heap {
  if (needsHand(office) || office.state === 'silent') return 'bad'
  if (office.well === true) return 'well'
  return office.state === 'cut' || office.state === 'new' ? 'quiet' : 'wait'
}

export const oldestText = (office: Office, now: number, t: Translate<typeof watchTexts>): string =>
  office.oldest_ms === null ? '' : spanText((now - office.oldest_ms) / 3_600_000, t)

export const regionText = (region: number): string => 'I'.repeat(region)

/** The names of the offices' feeders, or of their lines. */
export const supplies = (offices: Office[], by: 'feeder' | 'line'): string[] =>
  [...new Set(offices.map(({ site }) => site[by]))].filter((name) => name !== '').sort()

/** How many are named; the rest is counted. */
const named = 3

export function namesText(all: { name: string }[], t: Translate<typeof watchTexts>): string {
  const names = all.slice(0, named).map(({ name }) => shortName(name))
  return names.join(', ') + (all.length > named ? ` ${t('offices.others', { n: all.length - named })}` : '')
}

/** A reason in a word, what it rests on, and how sure it is. */
export function silenceText(
  { cause, name, sure, over, first_ms: first, last_ms: last }: Silence,
  { notices, now_ms: now }: ProvinceOffices,
  t: Translate<typeof watchTexts>,
) {
  const notice = notices.find(({ id }) => id === name)
  const at = [...new Set([showSince(first, now), showSince(last, now)])].join(' – ')
  const [chip, ...why] =
    cause === 'notice'
      ? [
          t(`watch.kind.${notice?.kind ?? 'works'}`),
          notice?.text ?? '',
          t('watch.until', { at: showSince(notice?.until_ms ?? now, now) }),
        ]
      : [t(`watch.cause.${cause}`), t('watch.since', { at }), t(`watch.why.${cause}`, { name })]
  return {
    chip,
    why: [...why, over ? t('watch.over') : ''].filter((text) => text !== '').join('; '),
    sure: t(`watch.sure.${sure}`),
  }
}

/** A reason in the few words of a row. One that was inferred says how sure it is. */
export function shortSilenceText(silence: Silence, province: ProvinceOffices, t: Translate<typeof watchTexts>): string {
  const { chip, sure } = silenceText(silence, province, t)
  const notice = province.notices.find(({ id }) => silence.cause === 'notice' && id === silence.name)
  if (notice === undefined)
    return silence.sure === 'sure' ? chip : capital(`${sure} ${chip.charAt(0).toLowerCase()}${chip.slice(1)}`)
  return t('offices.short.until', { what: chip, at: nearText(notice.until_ms, province.now_ms) })
}

/** Returns an office's list. A full disk is also reported as nearly full, which only alarms need. */
export function itemsOf({ attention = [] }: Office): AttentionItem[] {
  const full = new Set(attention.filter(({ kind }) => kind === 'disk-full').map(({ need }) => need?.device))
  return attention.filter(({ kind, need }) => kind !== 'disk' || !full.has(need?.device))
}
