// An officer's work and reminders, and the search of her first page.
import { until, type Transport, type Schemas } from '../../../../base/api/calls'
import type { Heap, Today, Whose } from '../../../../base/api/types'

export type FoundGroup = Schemas['FindGroup']
export type FoundItem = Schemas['FindItem']
export type Reminders = Schemas['Reminders']
export type Reminder = Schemas['Reminder']

export const todayCalls = ({ client, run }: Transport) => ({
  reminders: (everyone: boolean, limit: number) =>
    run(client.GET('/api/v0/reminders', { params: { query: { everyone, limit } } })),
  today: (heap: Heap | null, limit: number, whose: Whose | null, signal?: AbortSignal) =>
    run<Today>(
      client.GET('/api/v0/today', {
        params: {
          query: {
            limit,
            ...(heap === null ? {} : { heap }),
            ...(whose === null ? {} : { whose }),
          },
        },
        ...until(signal),
      }),
    ),
  find: (q: string, signal?: AbortSignal) =>
    run(client.POST('/api/v0/find', { body: { q, limit: 4 }, ...until(signal) })),
})
