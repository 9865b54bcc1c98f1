// The documents that wait for this officer. They have no deadline, so the node's list of work doesn't have them.
import { useRights, useSearchPage, useSignedIn } from '../../../base/api/queries'
import type { Schema, Search } from '../../../base/api/types'
import { shortened } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { textIn } from '../../../base/schema/fields'
import { paths } from '../../../base/ui/router'
import { titleOf } from '../../../feature/record/naming'
import { useArrivals } from '../dispatch/Arrivals'
import { dispatchTexts } from '../dispatch/texts'
import type { Errand } from '../../dossiers/reception/today/queue'
import { outgoing } from './proposals'
import { outgoingTexts } from './texts'

const limit = 5

const equal = (values: Record<string, string>): Search => ({
  filters: Object.entries(values).map(([field, value]) => ({ field, op: 'eq', value })),
  limit,
})

export function useWaitingDocuments(schema: Schema): Errand[] {
  const { t } = useWords(dispatchTexts, outgoingTexts)
  const enabled = useRights().may('write') && schema.collections.some(({ id }) => id === outgoing)
  const me = useSignedIn()?.officer.id ?? ''
  const arrivals = useArrivals(enabled).data
  const drafts = useSearchPage(outgoing, equal({ TrangThai: 'draft', NguoiSoan: me }), enabled).data
  const signed = useSearchPage(outgoing, equal({ TrangThai: 'signed' }), enabled).data
  if (!enabled) return []
  const arrived = (arrivals?.first ?? []).map(({ collection, id, number, subject }) => ({
    to: paths.record(collection, id),
    name: t('outgoing.waits.incoming'),
    text: shortened(`${number} ${subject}`, 90),
    action: t('dispatch.register'),
  }))
  const leaving = [...(signed?.items ?? []), ...(drafts?.items ?? [])].map((record) => {
    const { id, values } = record
    const state = values.TrangThai === 'signed' ? 'signed' : textIn(values, 'LyDo') !== '' ? 'returned' : 'draft'
    const detail = t(`outgoing.waits.${state}`)
    return {
      to: paths.record(outgoing, id),
      name: t('outgoing.waits.outgoing'),
      text: shortened(titleOf(record, t), 90),
      detail,
    }
  })
  const rest = (register: string, name: string, n: number) =>
    n > 0 ? [{ to: paths.list(register), name, text: t('outgoing.waits.more', { n }) }] : []
  return [
    ...arrived,
    ...rest('documents', t('outgoing.waits.incoming'), (arrivals?.total ?? 0) - arrived.length),
    ...leaving,
    ...rest(outgoing, t('outgoing.waits.outgoing'), (signed?.total ?? 0) + (drafts?.total ?? 0) - leaving.length),
  ]
}
