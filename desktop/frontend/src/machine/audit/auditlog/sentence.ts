// An audit event stores a month's code. The page shows the month.
import { showMonth } from '../../../base/format/time'

/** `about` is the event's stored subject. */
export function readable(sentence: string, about: string): string {
  if (!about.startsWith('Công bố ')) return sentence
  return sentence.replace(/(?<= )\d{4}-\d{2}(?=[ .])/g, (month) => showMonth(month))
}
