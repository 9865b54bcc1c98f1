import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { useSticks } from './queries'
import { usbDrivePaths } from './routes'
import { usbDriveFirstTexts } from './texts.first'

export function useMenuRows({ at, may }: MenuContext): MenuRow[] {
  const { t } = useWords(usbDriveFirstTexts)
  const plugged = (useSticks(may('write')).data?.sticks ?? []).length > 0
  return [
    {
      id: 'stick',
      to: usbDrivePaths.stick,
      label: t('other.stick'),
      hint: t('other.stickHint'),
      current: at('stick'),
      shown: may('write'),
      pinned: plugged,
    },
  ]
}
