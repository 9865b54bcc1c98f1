import { useWords } from '../../../base/i18n'
import type { MenuRow, MenuContext } from '../../../base/ui/menu'
import { isHouseholdRegister } from '../households/registers'
import { useSeesResidents } from '../households/rights'
import { usePensionCounts } from './findings'
import { benefitsPaths } from './paths'
import { benefitsFirstTexts } from './texts.first'

export function useMenuRows({ at, open, may, counted }: MenuContext): MenuRow[] {
  const { t } = useWords(benefitsFirstTexts)
  const seesResidents = useSeesResidents()
  const findings = usePensionCounts(seesResidents && may('figures')).data?.waiting ?? 0
  return [
    {
      id: 'households',
      shown: seesResidents,
      to: benefitsPaths.households,
      label: t('benefits.menu'),
      hint: t('benefits.menuHint'),
      current: at('households') || at('handouts') || (!at('person') && isHouseholdRegister(open)),
      ...counted(findings),
    },
  ]
}
