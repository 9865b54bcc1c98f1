import type { Schemas, Transport } from '../../../base/api/calls'

export type Week = Schemas['ScheduleWeek']
export type Item = Schemas['ScheduleItem']

export const scheduleCalls = ({ client, run }: Transport) => ({
  schedule: (day: string) => run(client.GET('/api/v0/schedule', { params: { query: day === '' ? {} : { day } } })),
  scheduleWord: (day: string) => run(client.POST('/api/v0/schedule/word', { params: { query: { day } } })),
})
