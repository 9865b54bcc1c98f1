// Leads from a refused official code to the dossier that has it. A search finds only what the officer may see.
import { useSearchPage } from '../../../base/api/queries'
import type { Rec } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Link, paths } from '../../../base/ui/router'
import { officialField } from './entry'
import { portalFirstTexts } from './texts.first'

type Props = { record: Pick<Rec, 'collection' | 'id'>; typed: string }

export function CodeOwner({ record, typed }: Props) {
  const { t } = useWords(portalFirstTexts)
  const value = typed
    .replace(/\s/g, '')
    .replace(/\p{Pd}/gu, '-')
    .toUpperCase()
  const filters = [{ field: officialField, op: 'eq' as const, value }]
  const found = useSearchPage(record.collection, { filters, limit: 2 }, value !== '')
  const owner = found.isPlaceholderData ? undefined : found.data?.items.find(({ id }) => id !== record.id)
  if (owner === undefined) return null
  return <Link to={paths.record(record.collection, owner.id)}>{t('portal.openOwner', { name: owner.title })}</Link>
}
