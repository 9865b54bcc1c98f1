import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { total } from './counts'
import { useInboxCounts } from './queries'
import { inboxPaths } from './routes'
import { inboxFirstTexts } from './texts.first'

export function useMenuRows({ at, may, seat, counted }: MenuContext): MenuRow[] {
  const { t } = useWords(inboxFirstTexts)
  const inbox = useInboxCounts(may('write')).data
  return [
    {
      id: 'inbox',
      to: inboxPaths.inbox,
      label: t('other.inbox'),
      hint: t('other.inboxHint'),
      current: at('inbox'),
      // A province settles nothing here, so it sees the inbox only when something is in it.
      shown: may('write') && (seat !== 'province' || (inbox !== undefined && total(inbox).count > 0)),
      ...(inbox === undefined ? {} : counted(total(inbox).count, total(inbox).more)),
    },
  ]
}
