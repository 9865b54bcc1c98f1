import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { useOwedReports } from '../reports/menu'
import { useWaitingSheets } from '../scores/waiting'
import { useLeaderRows } from './queries'
import { overviewPaths } from './routes'
import { overviewFirstTexts } from './texts.first'

export function useMenuRows(context: MenuContext): MenuRow[] {
  const { at, may, seat, leads, hasToday, hasOffices, atCentre, counted } = context
  const { owed } = useOwedReports(context)
  const { t } = useWords(overviewFirstTexts)
  const approvals = (useLeaderRows('approvals', 1, hasToday).data?.total ?? 0) + useWaitingSheets().length
  return [
    {
      id: 'overview',
      shown: may('figures'),
      to: overviewPaths.kpi,
      label: t('app.kpi'),
      hint: t('other.overviewHint'),
      current: at('kpi', 'figure') || (atCentre && !hasOffices && at('home')),
    },
    {
      id: 'morning',
      shown: leads || (seat === 'province' && may('read')),
      to: overviewPaths.morning,
      label: t('figures.morning'),
      hint: t('other.morningHint'),
      current: at('morning'),
    },
    {
      id: 'approvals',
      shown: leads || approvals > 0,
      to: overviewPaths.approvals,
      label: t('figures.approvals'),
      current: at('approvals'),
      ...counted(approvals + owed), // its page also lists the reports that are owed
    },
  ]
}
