// The sentences that the findings and a figure's page share.
import { capital, lowerFirst } from '../../base/format/text'
import { useFigureWords } from './words'
import type { Card, Contribution, Finding, Usual } from './calls'

export const sentences = (...all: (string | false | undefined)[]) => all.filter(Boolean).join(' ')

/** If a card is the share on time of finished work, returns another figure of its register among some cards. */
export const besideFinishedShare = ({ id }: Card, figure: string, cards: Card[]) =>
  id.endsWith('.on_time') ? cards.find((other) => other.id === id.replace(/on_time$/, figure)) : undefined

const namedRegisters = ['all', 'dossiers', 'petitions', 'tasks', 'documents'] as const

export function useChangeWords() {
  const words = useFigureWords()
  const { t, label, number, amount } = words
  const partName = (by: string | undefined, part: Pick<Contribution, 'label'>) =>
    by === 'sector' ? t('figures.changes.sector', { name: label(part.label) }) : label(part.label)
  const direction = (usual: Usual) => t(usual.direction > 0 ? 'figures.changes.higher' : 'figures.changes.lower')
  const whereOf = ({ by, only }: Finding) => {
    if (only === undefined) return ''
    const name = label(only.label)
    if (by !== 'sector' && by !== 'kind') return t('figures.changes.finding.inPlace', { name })
    return t('figures.changes.finding.ofSubject', { name: words.language === 'vi' ? lowerFirst(name) : name })
  }
  return {
    ...words,
    partName,
    direction,
    /** What has happened, in one sentence. */
    headline: (finding: Finding, usual: Usual) => {
      const { card, worse } = finding
      const [of, measure] = card.id.split('.')
      const register = namedRegisters.find((id) => id === of)
      const where = whereOf(finding)
      if (register === undefined || (measure !== 'punctual' && measure !== 'overdue'))
        return t('figures.changes.finding.other', {
          figure: capital(label(card.label)),
          where,
          direction: direction(usual),
        })
      const work = t(`figures.changes.finding.work.${register}`)
      return capital(t(`figures.changes.finding.${measure}.${worse ? 'worse' : 'better'}`, { work, where }))
    },
    /** The value that a verdict is about, if that isn't the card's own. */
    judgedValue: ({ left_out, points }: Usual, { unit }: Card) => {
      const now = points.at(-1)
      return left_out > 0 && now !== undefined && t('figures.changes.ofComplete', { value: number(now.value, unit) })
    },
    range: ({ low, high, points, back }: Usual, { unit }: Card) =>
      low !== null &&
      high !== null &&
      t('figures.changes.range', {
        low: number(low, unit),
        high: number(high, unit),
        n: points.length - (back ? 2 : 1),
      }),
    named: (by: string | undefined, part: Contribution, { unit }: Card) =>
      t('figures.changes.named', {
        part: partName(by, part),
        before: amount(part.before, unit),
        now: amount(part.now, unit),
      }),
  }
}

/** Rounds numbers so that they still add up to their sum as it is shown: the largest remainders are rounded up. */
export function roundTogether(values: number[], total: number, places: number): number[] {
  const scale = 10 ** places
  const parts = values.map((value) => {
    const whole = Math.floor(value * scale)
    return { whole, rest: value * scale - whole }
  })
  const missing = Math.round(parts.reduce((left, { whole }) => left - whole, total * scale))
  for (const part of [...parts].sort((a, b) => b.rest - a.rest).slice(0, Math.max(0, missing))) part.whole++
  return parts.map(({ whole }) => whole / scale)
}
