import { VisuallyHidden } from '@mantine/core'
import { useWords } from '../../../base/i18n'
import { receptionTexts } from './texts'

/** Takes the keys that are typed before the form is there. */
export function TypeAhead({ onText }: { onText: (text: string) => void }) {
  const { t } = useWords(receptionTexts)
  return (
    <VisuallyHidden>
      <input
        aria-label={t('reception.what')}
        autoComplete="off"
        autoFocus
        onChange={(event) => onText(event.currentTarget.value)}
      />
    </VisuallyHidden>
  )
}
