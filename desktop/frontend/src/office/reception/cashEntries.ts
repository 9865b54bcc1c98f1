// The entries of the cash: reading those of one record, and what is said beside each.
import { useQuery } from '@tanstack/react-query'
import { useApi, useNode } from '../../base/api/queries'
import type { Cash, Collection } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { officeDay, showMoment } from '../../base/format/time'
import type { Translate } from '../../base/i18n'

export type Entry = Cash['payments'][number]

/** Only an office keeps cash. */
export function useRecordCash(collection: Collection, id: string, wanted = true) {
  const api = useApi()
  return useQuery({
    queryKey: ['records', collection.id, 'cash', id],
    queryFn: () => api.recordCash(collection.id, id),
    enabled: Boolean(useNode().data?.commune) && collection.fee !== undefined && wanted,
  })
}

/** Why an entry was made, and by whom and when if that was afterwards. */
export function originOf({ kind, paid_ms, saved_ms = paid_ms, saved_by, reason, removed }: Entry, t: Translate) {
  const afterwards = kind === 'correction' || officeDay(saved_ms) !== officeDay(paid_ms)
  return dotted(
    afterwards ? t('refund.savedBy', { who: saved_by ?? '', at: showMoment(saved_ms) }) : '',
    removed === true ? t('refund.removed') : (reason ?? (kind === 'correction' ? t('correction.noReason') : '')),
  )
}
