// A province's questions to its offices, and their requests for help.
import { at, type Schemas, type Transport } from '../../base/api/calls'
import { keyed } from '../../base/api/idempotency'

export type Ask = Schemas['Ask']
export type AskedOffice = Schemas['AskedOffice']
export type AskReply = Schemas['AskReply']
export type HelpRequest = Schemas['HelpRequest']
export type MachineState = Schemas['MachineState']

export const asksCalls = ({ client, run }: Transport) => ({
  provinceAsks: (commune: string) =>
    run(client.GET('/api/v0/province/asks', { params: { query: commune === '' ? {} : { commune } } })),
  provinceAsk: (id: string) => run(client.GET('/api/v0/province/asks/{id}', at({ id }))),
  askOffices: (body: Schemas['AskOrder'], key: string) =>
    run(client.POST('/api/v0/province/asks', { body, ...keyed(key) })),
  withdrawAsk: (id: string) => run(client.DELETE('/api/v0/province/asks/{id}', at({ id }))),
  answerHelp: (id: string, text: string) =>
    run(client.PUT('/api/v0/province/help/{id}', { ...at({ id }), body: { text } })),
  officeAsks: () => run(client.GET('/api/v0/asks')),
  replyToProvince: (id: string, text: string, key: string) =>
    run(client.POST('/api/v0/asks/{id}/replies', { ...at({ id }), body: { text }, ...keyed(key) })),
  askHelp: (text: string, page: string, key: string) =>
    run(client.POST('/api/v0/help', { body: { text, page }, ...keyed(key) })),
  readHelp: (id: string) => run(client.POST('/api/v0/help/{id}/read', at({ id }))),
})
