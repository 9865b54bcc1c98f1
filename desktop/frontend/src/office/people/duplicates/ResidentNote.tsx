// On a resident's record: whether it was merged into another, and the way to her own page, where that is decided.
import { Link } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { useMergedRecords } from './queries'
import { householdsPaths } from '../households/paths'
import { duplicatesFirstTexts } from './texts.first'

export function ResidentNote({ id }: { id: string }) {
  const { t } = useWords(duplicatesFirstTexts)
  const merged = useMergedRecords('residents').includes(id)
  const link = <Link to={householdsPaths.person('residents', id)}>{t('duplicates.toPerson')}</Link>
  if (!merged) return <div>{link}</div>
  return (
    <Note tone="plain" title={t('duplicates.mark')}>
      <p>{link}</p>
    </Note>
  )
}
