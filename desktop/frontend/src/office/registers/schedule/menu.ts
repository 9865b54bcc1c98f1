import { useWords } from '../../../base/i18n'
import type { MenuContext, MenuRow } from '../../../base/ui/menu'
import { schedulePaths } from './paths'
import { scheduleFirstTexts } from './texts.first'

export function useMenuRows({ at, registers, hasToday }: MenuContext): MenuRow[] {
  const { t } = useWords(scheduleFirstTexts)
  const shown = hasToday && registers.some(({ id }) => id === 'meetings')
  const words = { label: t('schedule.title'), hint: t('schedule.hint') }
  return [{ id: 'schedule', shown, to: schedulePaths.week(), ...words, current: at('schedule') }]
}
