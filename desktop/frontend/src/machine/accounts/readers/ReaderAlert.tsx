// A province whose page shows complaints to nobody asks its administrators for a reader, until one has answered.
import { useQuery } from '@tanstack/react-query'
import { readsSettings } from '../../../base/api/changes'
import { useApi, useNode, useRights } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { Link, paths } from '../../../base/ui/router'
import { useAtCentre } from '../../../feature/network/level'
import { readersCalls } from './calls'
import { readersTexts } from './texts'

export function ReaderAlert() {
  const { t } = useWords(readersTexts)
  const node = useNode().data
  const atCentre = useAtCentre()
  const enabled = useRights().may('manage') && node?.role === 'province' && !node.demo && !atCentre
  const queryFn = useApi(readersCalls).restrictedReaders
  const readers = useQuery({ queryKey: ['office', 'restrictedReaders'], queryFn, enabled, ...readsSettings }).data
  if (readers?.needed !== true) return null
  return (
    <Alert tone="wait" urgency="report">
      <p>
        {t('restrictedReaders.nobody')} <Link to={paths.setting('officers')}>{t('restrictedReaders.ask')}</Link>
      </p>
    </Alert>
  )
}
