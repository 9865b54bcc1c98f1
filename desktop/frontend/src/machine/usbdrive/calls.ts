// Carrying data by USB drive.
import type { Transport, Schemas } from '../../base/api/calls'

export type StickReader = Schemas['StickReader']
export type StickFile = Schemas['StickFile']
export type StickOrder = Schemas['StickOrder']
export type StickSwapped = Schemas['StickSwapped']

export const usbDriveCalls = ({ client, run }: Transport) => ({
  sticks: () => run(client.GET('/api/v0/sticks')),
  stick: (path: string) => run(client.POST('/api/v0/sticks/inspect', { body: { path } })),
  swapStick: (body: StickOrder) => run(client.POST('/api/v0/sticks/swap', { body })),
})
