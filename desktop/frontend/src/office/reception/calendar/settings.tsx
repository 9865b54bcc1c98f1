import { lazyComponent } from '../../../base/loading'
import { atOffices, defineSettings } from '../../../base/ui/settings'
import { useThisYear, useOfficeDay } from '../../../base/api/settings'
import { useWords } from '../../../base/i18n'
import { useCalendar } from './useCalendar'
import { describeHours } from './week'
import { showDate } from '../../../base/format/time'
import { Chip } from '../../../base/ui/Chip'
import { calendarFirstTexts } from './texts.first'

export const settings = defineSettings(calendarFirstTexts, {
  hours: {
    Page: lazyComponent(() => import('./HoursPage'), 'HoursPage'),
    State: HoursState,
    label: 'settings.hours',
    keywords: ['settings.hoursHint', 'settings.keywords.hours'],
    topic: 'office/officers#office-hours-and-days-off',
    at: atOffices,
  },
  calendar: {
    Page: lazyComponent(() => import('./CalendarPage'), 'CalendarPage'),
    State: CalendarState,
    label: 'settings.calendar',
    keywords: ['settings.calendarHint', 'settings.keywords.calendar'],
    topic: 'office/officers#office-hours-and-days-off',
    at: atOffices,
  },
})

function HoursState() {
  const { t } = useWords(calendarFirstTexts)
  const week = useCalendar(useThisYear()).data?.weeks[0]
  return week?.hours.map((hours) => describeHours(hours, t)).join('; ')
}

function CalendarState() {
  const { t, label } = useWords(calendarFirstTexts)
  const today = useOfficeDay()
  const year = useThisYear()
  const current = useCalendar(year).data
  const following = useCalendar(year === 0 ? 0 : year + 1).data
  if (current === undefined || following === undefined) return null
  const next = [...current.days, ...following.days].find(({ day, work }) => !work && day >= today)
  if (next === undefined) return <Chip tone="wait">{t('settings.state.noDayOff')}</Chip>
  return t('settings.state.nextDayOff', { day: showDate(next.day), name: label(next.name) })
}
