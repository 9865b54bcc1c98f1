// The forms that hamlets have sent, and the slips with which they send them.
import { at, type Schemas, type Transport } from '../../../base/api/calls'

export type HamletForm = Schemas['HamletForm']
export type HamletFormDetails = Schemas['HamletFormDetails']
export type HamletOutcome = Schemas['HamletOutcome']
export type HamletSlip = Schemas['HamletSlip']
export type HamletSlips = Schemas['HamletSlips']
export type NewSlip = Schemas['NewSlip']
export type Reason = Schemas['HamletReturn']['reason']

export const hamletFormsCalls = ({ client, run }: Transport) => ({
  hamletForms: (body: Schemas['HamletFormSearch']) => run(client.POST('/api/v0/hamlet-forms/search', { body })),
  hamletForm: (id: string) => run(client.GET('/api/v0/hamlet-forms/{id}', at({ id }))),
  hamletPhoto: (id: string, hash: string) =>
    run<Blob>(client.GET('/api/v0/hamlet-forms/{id}/photos/{hash}', { ...at({ id, hash }), parseAs: 'blob' })),
  enterHamletForm: (id: string, body: Schemas['HamletEntry']) =>
    run(client.POST('/api/v0/hamlet-forms/{id}/entry', { ...at({ id }), body })),
  enterHamletForms: (body: Schemas['HamletEntries']) => run(client.POST('/api/v0/hamlet-forms/entries', { body })),
  returnHamletForm: (id: string, reason: Reason) =>
    run(client.POST('/api/v0/hamlet-forms/{id}/return', { ...at({ id }), body: { reason } })),
  reopenHamletForm: (id: string) => run(client.POST('/api/v0/hamlet-forms/{id}/reopening', at({ id }))),
  requestFormErasure: (id: string) => run(client.POST('/api/v0/hamlet-forms/{id}/erasure-request', at({ id }))),
  eraseHamletForms: (body: Schemas['HamletErasure']) => run(client.POST('/api/v0/hamlet-forms/erasure', { body })),

  hamletSlips: () => run(client.GET('/api/v0/hamlet-slips')),
  createHamletSlip: (body: Schemas['SlipRequest']) => run(client.POST('/api/v0/hamlet-slips', { body })),
  changeHamletSlip: (id: string, forms: string[]) =>
    run(client.PATCH('/api/v0/hamlet-slips/{id}', { ...at({ id }), body: { forms } })),
  withdrawHamletSlip: (id: string) => run(client.DELETE('/api/v0/hamlet-slips/{id}', at({ id }))),
})
