import { useWords } from '../../../base/i18n'
import type { MenuRow, MenuContext } from '../../../base/ui/menu'
import { paths } from '../../../base/ui/router'
import { todayPaths } from './routes'
import { todayTexts } from './texts'

export function useMenuRows({ at, registers, seat, hasToday }: MenuContext): MenuRow[] {
  const { t } = useWords(todayTexts)
  return [
    {
      id: 'today',
      shown: hasToday,
      to: seat === 'leader' ? todayPaths.today : paths.home,
      label: t('today.title'),
      hint: t('other.todayHint'),
      current: at('home', 'person', 'cash', 'hamletNotices', 'portal', 'portalList'),
    },
    {
      id: 'reminders',
      shown: hasToday && registers.some((c) => c.due !== undefined),
      to: todayPaths.reminders,
      label: t('remind.title'),
      hint: t('remind.hint'),
      current: at('reminders'),
    },
  ]
}
