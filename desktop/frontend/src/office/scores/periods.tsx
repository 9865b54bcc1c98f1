// A period is a month such as 2026-11, or a year such as 2026.
import { NativeSelect } from '@mantine/core'
import { useNow } from '../../base/api/useNow'
import { showDecimal } from '../../base/format/number'
import { officeDay, showMonth } from '../../base/format/time'
import { useWords, type Translate } from '../../base/i18n'
import type { ScoreRow } from './calls'
import { scoresFirstTexts } from './texts.first'

/** The decree applies from this year. */
const firstYear = 2026

export const isYear = (period: string) => period.length === 4

export const periodName = (period: string, t: Translate<typeof scoresFirstTexts>) =>
  isYear(period) ? t('scores.year', { year: period }) : t('scores.month', { month: showMonth(period) })

export const monthOf = (year: number | string, month: number) => `${year}-${String(month).padStart(2, '0')}`

export const scoredMonths = ({ months = [] }: ScoreRow) => months.filter((total) => typeof total === 'number').length

/** The years and months up to a month, the latest first. */
export function periodsUntil(last: string): string[] {
  const periods = []
  for (let year = Number(last.slice(0, 4)); year >= firstYear; year--) {
    periods.push(String(year))
    for (let month = 12; month > 0; month--) periods.push(monthOf(year, month))
  }
  return periods.filter((period) => period <= last)
}

/** The node's month, or null until its clock is known. */
export function useThisMonth(): string | null {
  const now = useNow()
  return now === null ? null : officeDay(now).slice(0, 7)
}

export function PeriodSelect({ period, onChange }: { period: string; onChange: (period: string) => void }) {
  const { t } = useWords(scoresFirstTexts)
  const periods = new Set([...periodsUntil(useThisMonth() ?? period), period])
  return (
    <NativeSelect
      aria-label={t('scores.period')}
      value={period}
      data={[...periods].map((value) => ({ value, label: periodName(value, t) }))}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  )
}

/** Shows points. Null is a period without a score. */
export function usePoints() {
  const { language } = useWords()
  return (points: number | null | undefined) => (typeof points === 'number' ? showDecimal(points, language) : '–')
}
