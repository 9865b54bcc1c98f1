import { useWords } from '../../../base/i18n'
import type { MenuRow, MenuContext } from '../../../base/ui/menu'
import { paths } from '../../../base/ui/router'
import { sentRecords } from '../../../feature/network/level'
import { uplinkFirstTexts } from './texts.first'

export function useMenuRows({ open, may, atCentre }: MenuContext): MenuRow[] {
  const { t } = useWords(uplinkFirstTexts)
  return [
    {
      id: 'sent',
      shown: atCentre && may('read'),
      to: paths.list(sentRecords),
      label: t('centre.records'),
      current: open === sentRecords,
    },
  ]
}
