import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { overviewPaths } from './paths'
import { overviewFirstTexts } from './texts.first'

export function useMenuRows({ at, may, hasOffices, atCentre }: MenuContext): MenuRow[] {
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
  ]
}
