// Leads a new office's administrator to its checklist, until that is done or the office is at work.
import type { Schema } from '../../../../base/api/types'
import { useWords } from '../../../../base/i18n'
import { Link, paths } from '../../../../base/ui/router'
import { useChecklist, useFirstEntries } from '../../../../machine/keys/protection/useChecklist'
import { todayTexts } from './texts'

export function FirstSteps({ schema }: { schema: Schema }) {
  const { t } = useWords(todayTexts)
  const entries = useFirstEntries(schema)
  const items = useChecklist(entries.length > 0).data?.items
  if (entries.length === 0 || items === undefined) return null
  const n = [...items, ...entries].filter(({ done }) => !done).length
  return (
    n > 0 && (
      <p>
        <Link to={paths.settings}>{t('firstSteps.left', { n })}</Link>
      </p>
    )
  )
}
