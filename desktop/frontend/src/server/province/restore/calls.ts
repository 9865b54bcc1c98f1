// What offices have handed back to a server that had gone back in time.
import { at, type Schemas, type Transport } from '../../../base/api/calls'

export type HandedBack = Schemas['HandedBack']
export type ReturnedDecision = Schemas['ReturnedDecision']
export type ForgottenOffice = Schemas['ForgottenOffice']
export type RivalMachine = Schemas['RivalMachine']
type HandBackVerdict = Schemas['HandBackVerdict'] & { id: string }

export const handbackCalls = ({ client, run }: Transport) => ({
  handedBack: () => run(client.GET('/api/v0/province/handed-back')),
  decideHandedBack: ({ id, ...body }: HandBackVerdict) =>
    run(client.PUT('/api/v0/province/handed-back/decisions/{id}', { ...at({ id }), body })),
  takeOfficeBack: ({ id, ...body }: HandBackVerdict) =>
    run(client.PUT('/api/v0/province/handed-back/offices/{id}', { ...at({ id }), body })),
})
