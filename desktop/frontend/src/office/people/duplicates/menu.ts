import { useWords } from '../../../base/i18n'
import type { MenuRow, MenuContext } from '../../../base/ui/menu'
import { duplicatesPaths } from './paths'
import { duplicatesFirstTexts } from './texts.first'

export function useMenuRows({ at, registers, hasToday }: MenuContext): MenuRow[] {
  const { t } = useWords(duplicatesFirstTexts)
  return [
    {
      id: 'duplicates',
      shown: hasToday && registers.some((c) => Boolean(c.person)),
      to: duplicatesPaths.duplicates,
      label: t('duplicates.title'),
      hint: t('duplicates.hint'),
      current: at('duplicates'),
    },
  ]
}
