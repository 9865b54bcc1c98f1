import type { Rec } from '../base/api/types'
import { useWords } from '../base/i18n'
import { Note } from '../base/ui/Note'
import { privacyFirstTexts } from './texts.first'

/** Says why a record's personal fields are empty. */
export function ErasedNote({ record }: { record: Rec }) {
  const { t } = useWords(privacyFirstTexts)
  return (record.erased?.length ?? 0) > 0 && <Note tone="plain">{t('privacy.erased')}</Note>
}
