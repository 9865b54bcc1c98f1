import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { asksPaths } from './paths'
import { asksTexts } from './texts'

export function useMenuRows({ at, seat, hasOffices, inProvince }: MenuContext): MenuRow[] {
  const { t } = useWords(asksTexts)
  return [
    {
      id: 'asks',
      shown: seat === 'province' ? hasOffices : inProvince,
      to: asksPaths.asks,
      label: t(seat === 'province' ? 'asks.title' : 'asks.titleOffice'),
      hint: t('asks.menuHint'),
      current: at('asks'),
    },
  ]
}
