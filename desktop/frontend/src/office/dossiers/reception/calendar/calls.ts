// The office's days off and working hours.
import type { Transport, Schemas } from '../../../../base/api/calls'

export type OfficeWeek = Schemas['OfficeWeek']
export type OfficeHours = Schemas['OfficeHours']

export const calendarCalls = ({ client, run }: Transport) => ({
  calendar: (year: number) => run(client.GET('/api/v0/office/calendar', { params: { query: { year } } })),
})
