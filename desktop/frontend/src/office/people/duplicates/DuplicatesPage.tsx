// All people who may be recorded twice, and what officers have decided before.
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { Page } from '../../../base/ui/Page'
import { Decisions } from './Decisions'
import { DuplicatesCard } from './DuplicatesCard'
import { useDuplicateRights, useDuplicates } from './queries'
import { duplicatesTexts } from './texts'

export function DuplicatesPage() {
  const { t } = useWords(duplicatesTexts)
  const { reads, known } = useDuplicateRights()
  const pairs = useDuplicates('everybody')
  if (known && !reads) return <Page title={t('app.notFound')} lead={t('app.notFoundHint')} />
  return (
    <Page title={t('duplicates.title')} lead={t('duplicates.lead')} query={pairs}>
      {({ total }) => (
        <>
          {total === 0 && <Note tone="plain">{t('duplicates.none')}</Note>}
          <DuplicatesCard whole />
          <Decisions />
        </>
      )}
    </Page>
  )
}
