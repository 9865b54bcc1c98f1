import { useWords } from '../../../base/i18n'
import type { MenuRow, MenuContext } from '../../../base/ui/menu'
import { hamletFormsPaths } from './paths'
import { useHamletCounts } from './queries'
import { hamletFormsFirstTexts } from './texts.first'

export function useMenuRows({ at, may, counted }: MenuContext): MenuRow[] {
  const { t } = useWords(hamletFormsFirstTexts)
  const counts = useHamletCounts()
  return [
    {
      id: 'hamletForms',
      shown: counts?.in_use === true && (may('read') || may('manage')),
      to: hamletFormsPaths.forms,
      label: t('hamletForms.title'),
      current: at('hamletForms'),
      ...counted(counts?.waiting ?? 0),
    },
  ]
}
