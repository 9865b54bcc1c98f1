import type { Rec } from '../../../base/api/types'
import { textIn } from '../../../base/schema/fields'
import { useNumbering } from '../numbering/series'

/** Reports whether another system gives the numbers of this document's series. */
export function useNumberedElsewhere({ collection, values }: Rec): boolean {
  const series = useNumbering().data?.series.filter(({ register }) => register === collection) ?? []
  const own = series.find(({ kinds }) => kinds.includes(textIn(values, 'Loai'))) ?? series[0]
  return own?.state === 'external'
}
