// Making a PC the main machine in place of a lost one.
import type { Schemas, Transport } from '../../../base/api/calls'

export const refoundCalls = ({ client, run, anonymous, knock }: Transport) => ({
  refounding: () => run(client.GET('/api/v0/office/refounding')),
  refound: (body: Schemas['RefoundRequest']) => run(client.POST('/api/v0/office/refounding', { body })),
  refoundingBySheet: () => knock(anonymous.GET('/api/v0/recovery/refounding')),
  unlockToRefound: (body: Schemas['SheetUnlock']) =>
    knock(anonymous.POST('/api/v0/recovery/refounding/unlock', { body })),
  refoundBySheet: (body: Schemas['SheetRefoundRequest']) =>
    knock(anonymous.POST('/api/v0/recovery/refounding', { body })),
})
