import type { Rec } from '../../../base/api/types'
import { lazyComponent } from '../../../base/loading'
import { useHamletCounts } from './queries'

const FormsOfRecord = lazyComponent(() => import('./FormDialog'), 'FormsOfRecord', { quiet: true })

/** Leads from a record to the hamlets' forms that it was entered from. */
export function HamletOrigin({ record }: { record: Rec }) {
  const inUse = useHamletCounts()?.in_use
  return inUse && /^(damages$|petitions$|tinh_)/.test(record.collection) && <FormsOfRecord id={record.id} />
}
