import { useWords } from '../../../base/i18n'
import type { MenuRow, MenuContext } from '../../../base/ui/menu'
import { definitionsPaths } from './paths'
import { definitionsFirstTexts } from './texts.first'

export function useMenuRows({ at, hasOffices }: MenuContext): MenuRow[] {
  const { t } = useWords(definitionsFirstTexts)
  return [
    {
      id: 'registers',
      shown: hasOffices,
      to: definitionsPaths.registers,
      label: t('definitions.title'),
      hint: t('definitions.menuHint'),
      current: at('registers'),
    },
  ]
}
