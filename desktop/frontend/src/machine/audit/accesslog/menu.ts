import { useWords } from '../../../base/i18n'
import type { MenuRow, MenuContext } from '../../../base/ui/menu'
import { useReadsAccessLog } from './columns'
import { accessLogPaths } from './paths'
import { accessLogFirstTexts } from './texts.first'

export function useMenuRows({ at, may, leads }: MenuContext): MenuRow[] {
  const { t } = useWords(accessLogFirstTexts)
  const readsAccessLog = useReadsAccessLog()
  return [
    {
      id: 'access',
      shown: readsAccessLog && (leads || !may('manage')), // Administrators find it in the settings.
      to: accessLogPaths.access,
      label: t('settings.access'),
      hint: t('access.menuHint'),
      current: at('access'),
    },
  ]
}
