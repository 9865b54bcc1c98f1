import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { paths } from '../../base/ui/router'
import { useWaitingAsks } from '../requests/queries'
import { needsHand, useOffices } from './useOffices'
import { watchFirstTexts } from './texts.first'

export function useMenuRows({ at, hasOffices, counted }: MenuContext): MenuRow[] {
  const { t } = useWords(watchFirstTexts)
  const needy =
    (useOffices(hasOffices).data?.offices ?? []).filter(needsHand).length + useWaitingAsks(hasOffices).helps.length
  return [
    {
      id: 'offices',
      shown: hasOffices,
      to: paths.home,
      label: t('offices.title'),
      current: at('home', 'office', 'communes'),
      ...counted(needy),
    },
  ]
}
