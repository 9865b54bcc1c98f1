// Figures in words. Unknown, zero and "doesn't apply" never look alike.
import { useWords, type Texts } from '../../base/i18n'
import type { About, Amount } from './calls'
import { overviewTexts } from './texts'

type Unit = About['unit']

export const decimals: Record<Unit, number> = {
  count: 0,
  percent: 1,
  points: 2,
  days: 1,
  minutes: 0,
  dong: 0,
  decimal: 4,
}
const places = { maximumFractionDigits: decimals.decimal }
const formats = { vi: new Intl.NumberFormat('vi-VN', places), en: new Intl.NumberFormat('en-GB', places) }

/** A share is never rounded up to all, nor down to none. */
function rounded(n: number, unit: Unit, round = Math.round): number {
  const scale = 10 ** decimals[unit]
  const near = round(Number((n * scale).toFixed(6))) / scale
  return unit === 'percent' && round === Math.round && n > 0 && n < 100 ? Math.min(Math.max(near, 0.1), 99.9) : near
}

/** A value isn't rounded onto its target, because 94.96 would then seem to meet 95. */
function besideTarget(n: number, unit: Unit, target: number | null): number {
  return rounded(n, unit) === target ? rounded(n, unit, n < target ? Math.floor : Math.ceil) : n
}

/** The difference between two values as they are shown; null if either is missing. */
export function difference(before: Amount, after: Amount, unit: Unit): number | null {
  return before.value === null || after.value === null ? null : rounded(after.value, unit) - rounded(before.value, unit)
}

export const meets = (value: number, target: number, { better }: About) =>
  better === 'low' ? value <= target : value >= target

export function useFigureWords<More extends Texts[] = []>(...more: More) {
  const words = useWords(overviewTexts, ...more)
  const { t, language } = useWords(overviewTexts)
  const plain = (n: number) => formats[language].format(n)
  const number = (n: number, unit: Unit) => t(`figures.unit.${unit}`, { n: plain(rounded(n, unit)) })
  return {
    ...words,
    plain,
    number,
    /** An officer's lists say "overdue" by the current deadline, so work past its first one has another word. */
    shortName: ({ id, label }: About) =>
      id === 'all.overdue' ? t('figures.runningLate') : words.label(label).replace(/ \(.*?\)/, ''),
    amount: ({ state, value }: Amount, unit: Unit, target: number | null = null) =>
      value !== null
        ? number(besideTarget(value, unit, target), unit)
        : t(state === 'unknown' ? 'figures.unknown' : 'figures.notApplicable'),
    /** Empty where nothing is known to be missing. Bounds are rounded outwards. */
    bounds: ({ value, low, high }: Amount, unit: Unit) => {
      if (value === null || (low !== null && low === high)) return ''
      if (low === null || high === null) return t('figures.unbounded')
      return t('figures.between', {
        low: plain(rounded(low, unit, Math.floor)),
        high: number(rounded(high, unit, Math.ceil), unit),
      })
    },
  }
}
