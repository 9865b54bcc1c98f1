import { useApart } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import type { MenuRow, MenuContext } from '../../../base/ui/menu'
import { openDataPaths } from './paths'
import { openDataFirstTexts } from './texts.first'

export function useMenuRows({ at, may, hasToday }: MenuContext): MenuRow[] {
  const { t } = useWords(openDataFirstTexts)
  const apart = useApart()
  return [
    {
      id: 'posters',
      shown: hasToday && may('figures') && !apart,
      to: openDataPaths.posters,
      label: t('posters.title'),
      hint: t('posters.menuHint'),
      current: at('posters'),
    },
  ]
}
