import type { OfficeWeek } from '../dossiers/reception/calendar/calls'

function minutesOf(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number)
  return hours * 60 + minutes
}

/** Returns working hours as whole working days. Null if they are none, or if the office's days differ in length. */
export function wholeDays(hours: number, weeks: OfficeWeek[]): number | null {
  const lengths = weeks
    .flatMap((week) => week.hours)
    .map(({ spans }) => spans.reduce((sum, { from, to }) => sum + minutesOf(to) - minutesOf(from), 0))
  const [length = 0, ...others] = new Set(lengths)
  const days = (hours * 60) / length
  return others.length === 0 && days > 0 && Number.isInteger(days) ? days : null
}
