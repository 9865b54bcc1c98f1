import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../../base/api/queries'
import { calendarCalls } from './calls'

/** The days off of a year, and the working hours. Year 0 is not known yet, and isn't asked for. */
export function useCalendar(year: number) {
  const api = useApi(calendarCalls)
  return useQuery({ queryKey: ['records', 'calendar', year], queryFn: () => api.calendar(year), enabled: year > 0 })
}
