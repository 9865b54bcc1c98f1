import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { hasPeriodicReport } from './periodic'
import { useReports } from './queries'
import { reportsPaths } from './paths'
import { reportsFirstTexts } from './texts.first'

/** Whether this officer has reports, and how many of them her office still owes. */
function useOwedReports({ may, inProvince, seat, registers }: MenuContext) {
  const hasReports = may('read') && (inProvince || (seat !== 'province' && registers.some(hasPeriodicReport)))
  const owed = (useReports(hasReports && inProvince && seat !== 'province').data ?? []).filter(
    ({ missing }) => missing > 0,
  ).length
  return { hasReports, owed }
}

export function useMenuRows(context: MenuContext): MenuRow[] {
  const { at, seat, counted } = context
  const { hasReports, owed } = useOwedReports(context)
  const { t } = useWords(reportsFirstTexts)
  return [
    {
      id: 'reports',
      shown: hasReports,
      to: reportsPaths.reports,
      label: t('reports.title'),
      hint: t('other.reportsHint'),
      current: at('reports'),
      ...counted(seat === 'province' ? 0 : owed),
    },
  ]
}
