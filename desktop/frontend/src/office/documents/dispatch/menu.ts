import { useWords } from '../../../base/i18n'
import type { MenuRow, MenuContext } from '../../../base/ui/menu'
import { paths } from '../../../base/ui/router'
import { provinceDocuments } from './queries'
import { dispatchTexts } from './texts'

export function useMenuRows({ open, may, seat, inProvince }: MenuContext): MenuRow[] {
  const { t } = useWords(dispatchTexts)
  return [
    {
      id: 'provinceDocuments',
      shown: seat === 'province' && inProvince && may('read'),
      to: paths.list(provinceDocuments),
      label: t('dispatch.menu'),
      hint: t('dispatch.menuHint'),
      current: open === provinceDocuments,
    },
  ]
}
