// The one thing that is worth saying about a figure.
import { besideFinishedShare } from './changeWords'
import { difference, meets, type useFigureWords } from './words'
import type { Card } from './calls'

/** What is normal has no tone. */
export type Remark = { text: string; tone?: 'fair' | 'poor' }

/** Whether a figure has left its usual range in the direction that is bad for it. */
export const isWorse = ({ usual, better }: Card) =>
  better !== undefined && usual?.direction === (better === 'high' ? -1 : 1)

type Words = ReturnType<typeof useFigureWords<[]>>

/** Bad news comes first. `beside` has the figures that stand with this one, and `days` are from `shortenedDays`. */
export function remarkOn(card: Card, beside: Card[], words: Words, days?: string): Remark {
  const { t, number } = words
  const { now, target, band, better, unit } = card
  if (now.value === null) return change(card, words, days)
  // With communes left out, the judgement is about another value, and stands among the page's caveats.
  const usual = card.usual?.left_out === 0 ? card.usual : undefined
  const direction = usual?.direction ?? 0
  const unusual = t(direction > 0 ? 'figures.changes.higher' : 'figures.changes.lower')
  const tone = band === 'poor' ? 'poor' : 'fair'
  // Leaving late work unfinished improves the share of finished work, so it earns no praise then.
  if ((band === 'good' || direction > 0) && besideFinishedShare(card, 'overdue', beside)?.usual?.direction === 1)
    return { text: t('figures.omitsOverdue'), tone }
  if (usual && isWorse(card)) return { text: unusual, tone: 'poor' }
  // Everybody knows that nothing should be overdue, so such a count rather tells its change.
  const aim = target !== null && target !== 0 && { value: number(target, unit), met: meets(now.value, target, card) }
  if (aim && !aim.met) return { text: t(better === 'low' ? 'figures.above' : 'figures.below', aim), tone }
  if (band === 'fair' || band === 'poor') return { text: t(`figures.band.${band}`), tone }
  if (direction !== 0) return { text: unusual }
  if (usual?.back) return { text: t('figures.changes.back') }
  return aim ? { text: t('figures.met', aim) } : change(card, words, days)
}

function change({ before, now, unit }: Card, { t, plain, number, amount }: Words, days: string | undefined): Remark {
  const by = difference(before, now, unit)
  if (now.value === null && before.value === null) return { text: '' }
  if (before.state === 'unknown') return { text: days ? t('figures.noBeforeDays', { days }) : t('figures.noBefore') }
  const value = amount(before, unit)
  if (by === null) return { text: days ? t('figures.beforeDays', { days, value }) : t('figures.before', { value }) }
  if (by === 0) return { text: days ? t('figures.sameAsDays', { days }) : t('figures.same') }
  const size = unit === 'percent' ? t('figures.points', { n: plain(Math.abs(by)) }) : number(Math.abs(by), unit)
  const text = t(by > 0 ? 'figures.rose' : 'figures.fell', { size })
  return { text: days ? t('figures.againstDays', { change: text, days }) : text }
}
