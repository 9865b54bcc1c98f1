import { hasProvince } from '../../base/api/hasProvince'
import { useNode } from '../../base/api/queries'
import type { Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { useNotice } from '../../base/ui/notices'
import { recordTexts } from './texts'

/** Returns the function that says that a record is saved, and whether it still has to reach the province. */
export function useSavedNotice() {
  const { t } = useWords(recordTexts)
  const notice = useNotice()
  const node = useNode().data
  const joined = node !== undefined && hasProvince(node)
  return ({ tick }: Rec) =>
    notice(t('record.saved'), !joined || tick === 'province' || tick === 'covered' ? undefined : t('record.savedLater'))
}
