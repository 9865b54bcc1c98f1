import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { isHouseholdRegister } from '../households/registers'
import { useKeepsHouseholds, useSeesResidents } from '../households/rights'
import { usePensionCounts } from './findings'
import { benefitsPaths } from './paths'
import { benefitsFirstTexts } from './texts.first'

export function useMenuRows({ at, open, may, counted }: MenuContext): MenuRow[] {
  const { t } = useWords(benefitsFirstTexts)
  const seesResidents = useSeesResidents()
  const keepsHouseholds = useKeepsHouseholds()
  const findings = usePensionCounts(useSeesResidents() && may('figures')).data?.waiting ?? 0
  return [
    {
      id: 'households',
      // Without the right, it is among the other registers, where its page says how to get that.
      shown: seesResidents || (keepsHouseholds && may('read')),
      to: benefitsPaths.households,
      label: t('benefits.menu'),
      hint: t('benefits.menuHint'),
      current: at('households') || (!at('person') && isHouseholdRegister(open)),
      ...counted(findings),
    },
  ]
}
