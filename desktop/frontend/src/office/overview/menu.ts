import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { overviewPaths } from './routes'
import { overviewFirstTexts } from './texts.first'

export function useMenuRows(context: MenuContext): MenuRow[] {
  const { at, may, seat, leads, hasOffices, atCentre } = context
  const { t } = useWords(overviewFirstTexts)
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
  ]
}
