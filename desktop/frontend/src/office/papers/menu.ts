import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { papersPaths } from './paths'
import { papersTexts } from './texts'

export function useMenuRows({ at }: MenuContext): MenuRow[] {
  const { t } = useWords(papersTexts)
  return [
    {
      id: 'papers',
      shown: true,
      to: papersPaths.papers,
      label: t('papers.title'),
      hint: t('papers.hint'),
      current: at('papers'),
    },
  ]
}
