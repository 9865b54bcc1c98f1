import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { usbDrivePaths } from './paths'
import { usbDriveFirstTexts } from './texts.first'

export function useMenuRows({ at, may }: MenuContext): MenuRow[] {
  const { t } = useWords(usbDriveFirstTexts)
  return [
    {
      id: 'stick',
      to: usbDrivePaths.stick,
      label: t('other.stick'),
      hint: t('other.stickHint'),
      current: at('stick'),
      shown: may('write'),
    },
  ]
}
