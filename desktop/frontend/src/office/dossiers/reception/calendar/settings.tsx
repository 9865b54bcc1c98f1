import { lazyComponent } from '../../../../base/loading'
import { atOffices, defineSettings } from '../../../../base/ui/settings'
import { useThisYear, useOfficeDay } from '../../../../base/api/settings'
import { useWords } from '../../../../base/i18n'
import { useCalendar } from './useCalendar'
import { calendarFirstTexts } from './texts.first'

export const settings = defineSettings(calendarFirstTexts, {
  hours: {
    Page: lazyComponent(() => import('./HoursPage'), 'HoursPage'),
    label: 'settings.hours',
    keywords: ['settings.hoursHint', 'settings.keywords.hours'],
    topic: 'office/officers#office-hours-and-days-off',
    at: atOffices,
  },
  calendar: {
    Page: lazyComponent(() => import('./CalendarPage'), 'CalendarPage'),
    useWarning,
    label: 'settings.calendar',
    keywords: ['settings.calendarHint', 'settings.keywords.calendar'],
    topic: 'office/officers#office-hours-and-days-off',
    at: atOffices,
  },
})

function useWarning() {
  const { t } = useWords(calendarFirstTexts)
  const today = useOfficeDay()
  const year = useThisYear()
  const current = useCalendar(year).data
  const following = useCalendar(year === 0 ? 0 : year + 1).data
  if (current === undefined || following === undefined) return false
  const hasDayOff = [...current.days, ...following.days].some(({ day, work }) => !work && day >= today)
  return !hasDayOff && t('settings.state.noDayOff')
}
