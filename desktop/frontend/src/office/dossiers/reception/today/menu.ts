import { useWords } from '../../../../base/i18n'
import type { MenuRow, MenuContext } from '../../../../base/ui/menu'
import { paths } from '../../../../base/ui/router'
import { firstRows } from './queries'
import { useQueue } from './queue'
import { todayPaths } from './paths'
import { todayTexts } from './texts'

export function useMenuRows({ at, registers, hasToday, counted }: MenuContext): MenuRow[] {
  const { t } = useWords(todayTexts)
  const { count } = useQueue(hasToday, at('home') ? firstRows : 1) // The first page has read that many.
  return [
    {
      id: 'today',
      shown: hasToday,
      to: paths.home,
      label: t('today.title'),
      hint: t('other.todayHint'),
      current: at('home', 'inbox', 'person', 'cash', 'hamletNotices', 'portal', 'portalList'),
      // It counts only what waits for her decision or her reading, and says so, since the page has more rows.
      ...(count > 0 && { count: t('today.waiting', { n: counted(count).count }) }),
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
