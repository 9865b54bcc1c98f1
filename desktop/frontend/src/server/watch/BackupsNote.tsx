// How many communes have no recent backup, with the way to their list.
import type { Office } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import css from './offices.module.css'
import { watchTexts } from './texts'

export function BackupsNote({ offices, show }: { offices: Office[]; show: (search: string) => void }) {
  const { t } = useWords(watchTexts)
  const count = offices.filter((office) => office.backup_warning !== undefined).length
  if (count === 0) return null
  return (
    <Note tone="wait">
      <span>
        {t('daily.communes', { count })}{' '}
        <button type="button" className={css.link} onClick={() => show(t('daily.communesSearch'))}>
          {t('daily.communesShow')}
        </button>
      </span>
    </Note>
  )
}
