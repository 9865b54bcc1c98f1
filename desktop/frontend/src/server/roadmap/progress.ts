// What follows from the counts that provinces send to the centre.
import { plusDays } from '../../base/format/time'
import { pick, type Language, type Translate } from '../../base/i18n'
import { showPeriod } from '../../office/overview/periods'
import { bounds, checkOf } from './words'
import type { CommuneCounts, Phase, PhaseTarget, ProvinceProgress, RegionSplit } from './calls'
import type { roadmapTexts } from './texts'

export const groups = ['region_iii', 'others'] as const
export type Group = (typeof groups)[number]

/** How many communes are in a phase or beyond it. */
export const reached = ({ phases }: CommuneCounts, phase: number) => phases.slice(phase - 1).reduce((a, b) => a + b, 0)

/** The checks that the groups' communes fail, the most frequent first. */
export function lacking(...all: CommuneCounts[]): { check: string; n: number }[] {
  const sums = new Map<string, number>()
  for (const [check, n] of all.flatMap(({ lacks }) => Object.entries(lacks)))
    sums.set(check, (sums.get(check) ?? 0) + n)
  return [...sums].map(([check, n]) => ({ check, n })).sort((a, b) => b.n - a.n)
}

export function checkText(phases: Phase[], id: string, t: Translate<typeof roadmapTexts>, language: Language): string {
  const check = checkOf(phases, { check: id })
  return check === undefined ? t('progress.ownCheck') : `${pick(check.label, language)} (${bounds(check, t)})`
}

/** Whether a group has a date, and isn't known to have reached its phase. */
export const isOpen = (target: PhaseTarget, group: Group, split: RegionSplit | undefined) =>
  target[group] !== '' && (split === undefined || reached(split[group], target.phase) < split[group].communes)

export function nextTarget({ targets, split }: ProvinceProgress) {
  return targets
    .flatMap((target) =>
      groups
        .filter((group) => isOpen(target, group, split))
        .map((group) => ({ phase: target.phase, day: target[group] })),
    )
    .sort((a, b) => a.day.localeCompare(b.day))[0]
}

/** The provinces whose figures are in the country's total. */
export const freshOnes = (all: ProvinceProgress[]) => all.filter(({ split, stale }) => split !== undefined && !stale)

/** The dates of some provinces' figures. Each reports the 30 days before the day on which it counted. */
export function countedPeriod(provinces: ProvinceProgress[], t: Translate<typeof roadmapTexts>): string {
  const days = provinces.map(({ day }) => day).sort()
  const [first, last] = [days[0], days.at(-1)]
  if (!first || !last) return t('roadmap.unknown')
  const period = showPeriod({ from: plusDays(first, -30), to: plusDays(last, -1) })
  return first === last ? period : t('progress.within', { period })
}
