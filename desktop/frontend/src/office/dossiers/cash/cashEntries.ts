// The entries of the cash: reading those of one record, and what is said beside each.
import { useQuery } from '@tanstack/react-query'
import { useApi, useNode } from '../../../base/api/queries'
import type { Collection } from '../../../base/api/types'
import { dotted } from '../../../base/format/text'
import { officeDay, showMoment } from '../../../base/format/time'
import type { Translate } from '../../../base/i18n'
import { type Cash, cashCalls } from './calls'
import type { recordTexts } from '../../../feature/record/texts'
import type { cashFirstTexts } from './texts.first'

export type Entry = Cash['payments'][number]

/** Only an office keeps cash. With the record's version, it is read again only when that record changes. */
export function useRecordCash(collection: Collection, id: string, wanted: boolean, version?: string) {
  const api = useApi(cashCalls)
  return useQuery({
    queryKey: version === undefined ? ['records', collection.id, 'cash', id] : ['record-cash', id, version],
    queryFn: () => api.recordCash(collection.id, id),
    placeholderData: (last, query) => (query?.queryKey[1] === id ? last : undefined),
    enabled: Boolean(useNode().data?.commune) && collection.fee !== undefined && wanted,
  })
}

/** Why an entry was made, and by whom and when if that was afterwards. */
export function originOf(
  { kind, paid_ms, saved_ms = paid_ms, saved_by, reason, removed }: Entry,
  t: Translate<typeof recordTexts | typeof cashFirstTexts>,
) {
  const afterwards = kind === 'correction' || officeDay(saved_ms) !== officeDay(paid_ms)
  return dotted(
    afterwards ? t('refund.savedBy', { who: saved_by ?? '', at: showMoment(saved_ms) }) : '',
    removed === true ? t('refund.removed') : (reason ?? (kind === 'correction' ? t('correction.noReason') : '')),
  )
}
