// On a resident's record: whether it was merged into another, and the way to her own page, where that is decided.
import { Link, paths } from '../../base/ui/router'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { useMergedRecords } from './queries'

export function ResidentNote({ id }: { id: string }) {
  const { t } = useWords()
  const merged = useMergedRecords('residents').includes(id)
  const link = <Link to={paths.person('residents', id)}>{t('duplicates.toPerson')}</Link>
  if (!merged) return <div>{link}</div>
  return (
    <Note tone="plain" title={t('duplicates.mark')}>
      <p>{link}</p>
    </Note>
  )
}
